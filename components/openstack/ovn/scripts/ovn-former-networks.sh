#!/bin/sh
# Removes the uplinks and bridges that the previous run was given and this one is not:
#
#   ovn-former-networks.sh ADDRESSES [NETWORK:BRIDGE:INTERFACE...]
#
# ADDRESSES are those that the node must keep, separated by spaces.
set -eu
addresses=$1
shift

record=external-ids:genestack-networks

vsctl() { ovs-vsctl --timeout=60 --retry --db=unix:/run/openvswitch/db.sock "$@"; }

# The bridge's ports without the stack's uplink and ovn-controller's patch ports.
foreign_ports() {
  uplinks=$(vsctl --bare --columns=name find Interface external-ids:genestack-uplink=true)
  patches=$(vsctl --bare --columns=name find Interface type=patch)
  ports=$(vsctl list-ifaces "$bridge")
  echo "$ports" | grep --invert-match --line-regexp --fixed-strings -e "$uplinks" -e "$patches" || [ $? = 1 ]
}

has_node_address() {
  routes=$(ovs-appctl --timeout=60 --target=/run/openvswitch/vswitchd.ctl ovs/route/show) || exit
  for address in $addresses; do
    echo "$routes" | sed 's/ GW [^ ]*//; s/$/ /' | grep --quiet --fixed-strings " dev $bridge SRC $address " && return
  done
  return 1
}

previous=$(vsctl --if-exists get Open_vSwitch . $record)
bridges=$(vsctl list-br)
for network in $(echo "$previous" | tr -d '"'); do
  bridge=${network#*:}
  interface=${bridge#*:}
  bridge=${bridge%%:*}
  echo "$bridges" | grep --quiet --line-regexp --fixed-strings "$bridge" || continue
  case " $* " in
    *":$bridge: "*)
      [ -n "$interface" ] || continue
      ports=$(vsctl list-ports "$bridge")
      echo "$ports" | grep --quiet --line-regexp --fixed-strings "$interface" || continue
      removal="del-port $interface"
      ;;
    # ovn-uplinks.sh has replaced the uplink if it has changed.
    *":$bridge:"*) continue ;;
    *) removal="del-br $bridge" ;;
  esac
  foreign=$(foreign_ports)
  if [ -n "$foreign" ] || has_node_address; then
    echo "$bridge is left as it is, because it has the node's address or ports that the stack did not add" >&2
  else
    echo "no longer in genestack:neutron.providerNetworks: $removal" >&2
    # shellcheck disable=SC2086
    vsctl $removal
  fi
done
vsctl set Open_vSwitch . "$record=\"$*\""
