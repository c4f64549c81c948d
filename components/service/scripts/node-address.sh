#!/bin/sh
# Prints the node's own address in a network. The pod must use the host network.
#
#   node-address.sh CIDR SETTING      SETTING is named in the error
set -eu
address=$(ip -oneline -4 address show to "$1" | sed -n '1s|.* inet \([0-9.]*\).*|\1|p')
if [ -z "$address" ]; then
  echo "this node has no address in $1: configure one on the node, or correct $2" | tee /dev/termination-log >&2
  exit 1
fi
echo "$address"
