#!/bin/sh
# Runs nova-compute with options that depend on the node. Configuration files come after this one, and win.
#
# Usage: nova-compute.sh NOVA_COMPUTE ARGUMENT...      NAMESPACE and OS_DEFAULT__MY_IP are set;
# CLUSTER_DOMAIN and MIGRATION_NETWORK, a CIDR, may be
set -eu
# KVM where the processors virtualise; they are emulated elsewhere.
type=qemu
if [ -c /dev/kvm ] && grep -qwE 'vmx|svm' /proc/cpuinfo; then type=kvm; fi
address=$OS_DEFAULT__MY_IP
[ -z "${MIGRATION_NETWORK:-}" ] ||
  address=$(sh "${0%/*}/node-address.sh" "$MIGRATION_NETWORK" genestack:nova.migrationNetwork)
# Other nodes reach it by its name as a pod, which is in its certificate.
cat >/tmp/node.conf <<CONF
[libvirt]
virt_type = $type
live_migration_inbound_addr = $(echo "$address" | tr .: --).$NAMESPACE.pod.${CLUSTER_DOMAIN:-cluster.local}
CONF
# When a node changes its compute group, its former pod may still be finishing work, which a starting nova-compute would reset.
exec 9>/run/libvirt/nova-compute.lock
flock --nonblock 9 || { echo "waiting for this node's other nova-compute to stop" >&2 && flock 9; }
program=$1
shift
exec python "${0%/*}/nova_compute.py" "$program" --config-file=/tmp/node.conf "$@"
