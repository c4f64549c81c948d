#!/bin/bash
# Runs another script of this folder against an empty MariaDB server without networking, and deletes the server afterwards.
#
#   scratch-server.sh FOLDER SCRIPT      runs SCRIPT FOLDER --socket=PATH; root has no password
set -euo pipefail
folder=$1 script=$2
home=$(mktemp --directory "$folder/server-XXXXXX")
socket=--socket=$home/socket
# It is the password for the cloud's server.
unset MYSQL_PWD

mariadb-install-db --no-defaults --datadir="$home/data" --auth-root-authentication-method=normal --skip-test-db >/dev/null
# Nothing has to survive a crash.
mariadbd --no-defaults "$socket" --datadir="$home/data" --pid-file="$home/pid" --skip-networking \
  --innodb-flush-log-at-trx-commit=0 --skip-innodb-doublewrite --max-allowed-packet=1G 2>"$home/log" &
server=$!
trap 'kill "$server"; wait "$server" || true; rm --recursive "$home"' EXIT
until mariadb-admin "$socket" --user=root ping >/dev/null 2>&1; do
  kill -0 "$server" || { cat "$home/log"; exit 1; }
  sleep 1
done
bash "${0%/*}/$script" "$folder" "$socket"
