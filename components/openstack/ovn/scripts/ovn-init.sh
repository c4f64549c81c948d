#!/bin/sh
# Lets northd populate an empty southbound database, because the controllers start before northd's Deployment. ovn-controller
# 25.03 segfaults without the SB_Global row, and retries its registration in a busy loop without the RBAC role.
#
#   ovn-init.sh TLS_OPTION...
set -eu

roles=$(ovn-sbctl "$@" --timeout=60 list RBAC_Role)
[ -z "$roles" ] || exit 0

# It ends with the container.
ovn-northd "$@" --unixctl=/run/ovn/northd.ctl -vsyslog:off &
ovn-sbctl "$@" --timeout=120 wait-until RBAC_Role ovn-controller
