#!/bin/sh
# Creates the node's provider bridges, and makes each INTERFACE the uplink of its bridge:
#
#   ovn-uplinks.sh DATAPATH ADDRESSES [NETWORK:BRIDGE:INTERFACE...]
#
# ADDRESSES are those that the node must keep, separated by spaces. Without an INTERFACE, the bridge's ports stay as they are.
# The pod need not use the host network, so all facts about interfaces come from ovs-vswitchd.
set -eu
datapath=$1 addresses=$2
shift 2

# Tells the uplinks that this script may remove from the ports that an operator has added.
mark=external-ids:genestack-uplink
probe=genestack-probe

vsctl() { ovs-vsctl --timeout=60 --retry --db=unix:/run/openvswitch/db.sock "$@"; }

refuse() {
  echo "cannot add $interface to $bridge: $*" | tee /dev/termination-log >&2
  exit 1
}

# Sets bridge and interface.
parse() {
  bridge=${1#*:}
  interface=${bridge#*:}
  bridge=${bridge%%:*}
}

# The interfaces of the bridge that meet these conditions.
members() {
  all=$(vsctl list-ifaces "$bridge")
  matching=$(vsctl --bare --columns=name find Interface "$@")
  echo "$all" | grep --line-regexp --fixed-strings "$matching" || [ $? = 1 ]
}

link_state() {
  state=$(vsctl --if-exists get Interface "$interface" link_state)
  if [ -z "$state" ]; then
    # A bridge in secure mode forwards nothing.
    vsctl add-br $probe -- set Bridge $probe "datapath_type=$datapath" fail_mode=secure -- add-port $probe "$interface"
    state=$(vsctl get Interface "$interface" link_state)
    vsctl del-br $probe
  fi
  echo "$state"
}

# The port would outlast a reboot, and only the node's console could remove it.
check_addresses() {
  routes=$(ovs-appctl --timeout=60 --target=/run/openvswitch/vswitchd.ctl ovs/route/show)
  for address in $addresses; do
    ! echo "$routes" | sed 's/ GW [^ ]*//; s/$/ /' | grep --quiet --fixed-strings " dev $interface SRC $address " ||
      refuse "it has the node's address $address, which would become unreachable." \
        "Set another interface in genestack:neutron.providerNetworks"
  done
}

check_replacement() {
  own=$(members link_state=up $mark=true)
  if [ -n "$own" ]; then
    state=$(link_state)
    [ "$state" = up ] ||
      refuse "it is missing or down, and would replace the working uplink $own." \
        "Bring it up, or correct genestack:neutron.providerNetworks"
  else
    other=$(members link_state=up 'type=""')
    [ -z "$other" ] ||
      refuse "the bridge already has $other, and two uplinks can loop the physical network." \
        "See docs/configure/networking.md#change-an-uplink"
  fi
}

# In one transaction, so that the bridge never has two uplinks.
attach() {
  previous=$(members $mark=true)
  set --
  for port in $previous "$interface"; do set -- "$@" --if-exists del-port "$port" --; done
  vsctl "$@" add-port "$bridge" "$interface" -- set Interface "$interface" $mark=true
}

vsctl --if-exists del-br $probe

# All uplinks are checked before any of them moves.
changed=''
for network in "$@"; do
  parse "$network"
  vsctl --may-exist add-br "$bridge" -- set Bridge "$bridge" "datapath_type=$datapath"
  [ -n "$interface" ] || continue
  attached=$(members "name=\"$interface\"")
  if [ -n "$attached" ]; then
    vsctl set Interface "$interface" $mark=true
  else
    check_addresses
    check_replacement
    changed="$changed $network"
  fi
done

for network in $changed; do
  parse "$network"
  attach
done
