#!/bin/sh
# Runs ovs-vswitchd, and gives the node an address in each of some bridges as soon as they are there:
#
#   openvswitch.sh system|userspace BRIDGE=ADDRESS/LENGTH... -- OVS_VSWITCHD ARGUMENT...
set -eu

join() {
  until [ -d "/sys/class/net/$1" ]; do sleep 1; done
  # Servers reach the node by it, and nothing that lies behind the node.
  echo 0 >"/proc/sys/net/ipv4/conf/$1/forwarding"
  [ ! -d "/proc/sys/net/ipv6/conf/$1" ] || echo 1 >"/proc/sys/net/ipv6/conf/$1/disable_ipv6"
  ip address replace "$2" dev "$1"
  ip link set "$1" up
}

# In user space a port is deaf once the interface of its server was made anew, as a soft reboot does. With another number, for
# which that of the interface is good, ovs-vswitchd opens it again; and leaves it as it was before it was up.
renew_ports() {
  ip -oneline monitor link | while read -r index name _; do
    case $name in
      tap*@*) ;; # of a metadata agent
      tap*:)
        name=${name%:}
        ovs-vsctl --timeout=10 --db=unix:/run/openvswitch/db.sock --if-exists \
          set Interface "$name" "ofport_request=$((${index%:} % 50000 + 10000))" || true
        ip link set "$name" up 2>/dev/null || true
        ;;
    esac
  done
}

[ "$1" = system ] || renew_ports &
shift
while [ "$1" != -- ]; do
  join "${1%%=*}" "${1#*=}" &
  shift
done
shift
exec "$@"
