#!/bin/sh
# Runs a command in Ceph's root file system. Start it in a new mount namespace.
#
# Usage: enter.sh ROOT DATA COMMAND...
set -eu
root=$1 data=$2
shift 2
mount --bind "$root" "$root"
cd "$root"
mkdir -p etc/ssl/certs
touch etc/hosts
mount --bind "$data" srv
mount --bind "$data/etc" etc/ceph
mount --bind "$data/certs" etc/ssl/certs
mount --bind /etc/hosts etc/hosts
for folder in dev proc sys; do mount --rbind "/$folder" "$folder"; done
# Under chroot, the namespace would keep the cluster's mounts busy.
pivot_root . mnt
umount --lazy /mnt
exec env --ignore-environment PATH=/usr/sbin:/usr/bin "$@"
