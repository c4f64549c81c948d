#!/bin/sh
# Adds /disk.qcow2 to a file system with a kernel: a disk of 2 GiB that boots it by BIOS; $1 is its root.
set -eu
chroot "$1" sh -eu <<'END'
mkdir -p /build/root
tar --create --one-file-system --directory=/ --exclude=./build --exclude='./var/cache/apt/*' --exclude='./var/lib/apt/lists/*' \
  --exclude=./etc/hostname --exclude=./etc/resolv.conf --exclude='./boot/*' --exclude='./dev/*' . |
  tar --extract --directory=/build/root
cd /build

truncate --size=2G disk
sfdisk --quiet --no-tell-kernel disk <<TABLE
start=1MiB, size=127MiB, type=6, bootable
start=128MiB, type=83
TABLE
dd if=/usr/lib/syslinux/mbr/mbr.bin of=disk conv=notrunc status=none
mkfs.fat -F 16 -h 2048 --offset 2048 disk $((127 * 1024))
cp /boot/vmlinuz-* vmlinuz
cp /boot/initrd.img-* initrd
echo 'DEFAULT vmlinuz initrd=initrd root=LABEL=root rw net.ifnames=0 console=ttyS0 loglevel=4 panic=10' >syslinux.cfg
mcopy -i disk@@1M vmlinuz initrd syslinux.cfg ::
syslinux --offset $((1 << 20)) --install disk
mke2fs -q -F -t ext4 -L root -d root -E offset=$((128 << 20)) disk 1920M

qemu-img convert -c -O qcow2 disk /disk.qcow2
rm -r /build
END
