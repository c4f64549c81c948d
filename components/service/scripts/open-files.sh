#!/bin/sh
# Runs a command with a soft limit of 65,536 open files, or with the hard limit if that is lower:
#
#   open-files.sh COMMAND ARGUMENT...
#
# Kubernetes has no setting for this, and containerd 2 leaves it at 1,024.
# shellcheck disable=SC3045 # dash, bash and BusyBox have these flags, while an image may lack prlimit.
set -eu
hard=$(ulimit -H -n)
ulimit -S -n "$((hard < 65536 ? hard : 65536))"
exec "$@"
