#!/bin/sh
# Runs a program of Zaqar, which reads in a file where its stores are: these groups of options have colons in their names, which
# the names of variables cannot have.
#
#   zaqar.sh PROGRAM ARGUMENT...      DATABASE_URL and STORE_URL in the environment
set -eu
export HOME=/var/lib/zaqar
folder=$HOME/zaqar.conf.d
umask 077
mkdir -p "$folder"
cat >"$folder/stores.conf" <<END
[drivers:management_store:sqlalchemy]
uri = $DATABASE_URL
[drivers:message_store:redis]
uri = $STORE_URL
END
exec "$@"
