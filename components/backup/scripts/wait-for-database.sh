#!/bin/bash
# Waits until MariaDB accepts a connection. Where NetworkPolicies are enforced, a new pod's connections are refused until the
# network plugin has learned its address. Prints nothing on success, because the CLI parses the logs of these pods.
#
#   wait-for-database.sh OPTION...      OPTION: of the MariaDB client; CONNECT_DEADLINE_SECONDS defaults to 120
set -euo pipefail
deadline=${CONNECT_DEADLINE_SECONDS:-120}
# Unreachable or unknown host, connection closed by the proxy (also during the TLS handshake), too many connections, Galera node
# not ready, shutdown in progress. https://mariadb.com/kb/en/mariadb-error-code-reference/
transient='ERROR (2002|2003|2005|2006|2013|2026|1040|1047|1053)\b'

address=localhost
for option in "$@"; do
  [[ $option != --host=* ]] || address=${option#--host=}:3306
done

until error=$(mariadb "$@" --connect-timeout=5 -e "SELECT 1" 2>&1 >/dev/null </dev/null); do
  if [[ ! $error =~ $transient ]]; then
    echo "Cannot log in to MariaDB at $address: $error" >&2
    exit 1
  fi
  if ((SECONDS >= deadline)); then
    echo "Cannot connect to MariaDB at $address after $deadline s: $error" >&2
    echo "  fix: check that the database pods are ready and that no NetworkPolicy blocks the connection" >&2
    exit 1
  fi
  sleep 1
done
