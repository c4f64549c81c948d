#!/bin/sh
# Waits until the node's Open vSwitch is this cloud's own, and fails if it is not:
#
#   own-openvswitch.sh [SECONDS]
#
# Kube-OVN, OVN-Kubernetes and distributions use the same folder and the same keys in the database, so writing to theirs
# can take the node's network down. Only our ovsdb-server has the control socket db.ctl; theirs is named after its PID.
set -eu
folder=/run/openvswitch
left=${1:-120}

refuse() {
  echo "$*" | tee /dev/termination-log >&2
  exit 1
}

answers() { ovs-appctl --timeout=5 --target="$1" version >/dev/null 2>&1; }

while :; do
  for socket in "$folder"/ovsdb-server.*.ctl; do
    ! answers "$socket" ||
      refuse "another Open vSwitch runs on this node ($socket), and is left untouched." \
        "Stop it if it is the distribution's, or remove the node's compute and network labels"
  done
  ! answers "$folder/db.ctl" || exit 0
  [ "$left" -gt 0 ] || refuse "this cloud's Open vSwitch does not run on this node: see the log of its pod ovn-ovsdb"
  left=$((left - 1))
  sleep 1
done
