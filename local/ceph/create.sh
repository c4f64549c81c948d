#!/bin/sh
# Creates the keys, and the stores of one monitor and one OSD. No daemon has to run.
set -eu
cd /srv
rm -rf mon osd
mkdir -p mon osd run
keyring=/etc/ceph/keyring
ceph-authtool "$keyring" --create-keyring --gen-key --name mon. --cap mon 'allow *'
for name in client.admin client.rgw mgr.a osd.0; do
  ceph-authtool "$keyring" --gen-key --name "$name" --cap mon 'allow *' --cap osd 'allow *' --cap mgr 'allow *'
done
fsid=$(ceph-conf --lookup fsid)
monmaptool --create --clobber --fsid "$fsid" --addv a "$(ceph-conf --lookup mon_host)" run/monmap
ceph-mon --mkfs --id a --monmap run/monmap
ceph-osd --mkfs --id 0 --osd-uuid "$fsid" --no-mon-config
touch created
