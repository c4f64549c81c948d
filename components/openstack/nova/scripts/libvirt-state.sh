#!/bin/sh
# Copies instance definitions and volume keys from the node's /etc/libvirt, where earlier versions kept them, to
# /var/lib/libvirt/etc. /etc is read-only on Talos and its like.
#
#   libvirt-state.sh NODE_ETC TARGET
set -eu
done=$2/.copied
[ ! -e "$done" ] || exit 0
for folder in qemu secrets; do
  mkdir -p "$2/$folder"
  [ ! -d "$1/libvirt/$folder" ] || cp -a "$1/libvirt/$folder/." "$2/$folder/"
done
chmod 0700 "$2/secrets"
# The marker must not reach the disk before the files do.
sync --file-system "$2"
touch "$done"
