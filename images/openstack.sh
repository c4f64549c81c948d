#!/bin/sh
# What the services want of Debian's packages beside their programs; $1 is the root of the file system.
set -eu
root=$1
# The bindings of libvirt, LDAP and Ceph fit Debian's libraries, and its Python.
packages=$(echo "$root"/var/lib/openstack/lib/python3*/site-packages)
cd "$root/usr/lib/python3/dist-packages"
for file in libvirt* *ldap* ldif.py rados.*.so rbd.*.so; do
  ln -s "/usr/lib/python3/dist-packages/$file" "$packages/"
done
# Nova's console proxy serves the pages of noVNC. Their package would bring a proxy of its own, and numpy.
chroot "$root" sh -euc '
  cd "$(mktemp -d)"
  apt-get download --quiet novnc
  dpkg-deb --fsys-tarfile novnc_*.deb | tar --extract --directory / ./usr/share/novnc
  rm -r "$PWD"'
