#!/bin/bash
# Reads and records whether a restore has finished. Its Job runs again whenever the pod spec changes.
#
#   restore-state.sh --host=NAME check RESTORE FILE     creates FILE if the restore has finished; writes nothing to the database
#   restore-state.sh --host=NAME swapped RESTORE        prints "swapped" if the restore has replaced the tables
#   restore-state.sh --host=NAME finish                 records that the pending restore has finished
#
# genestack.restores lists the restores whose tables were swapped in. genestack.pending_restore names the one that still has to
# write its keys and flush the cache. A restore has finished when it is in the first table and not in the second, which also
# holds for restores by versions that had only the first.
set -euo pipefail
server=("$1" --user=root) action=$2
bash "${0%/*}/wait-for-database.sh" "${server[@]}"
sql() { mariadb "${server[@]}" --batch --skip-column-names -e "$1"; }

# Sets `ended` and `pending`.
read_state() {
  local restore=$1 tables
  ended='' pending=''
  # A failed query must stop the Job: taken for "no such table", it would repeat the restore.
  tables=$(sql "SELECT table_name FROM information_schema.tables WHERE table_schema = 'genestack'")
  if grep --quiet --line-regexp restores <<<"$tables"; then
    ended=$(sql "SELECT ended FROM genestack.restores WHERE name = '$restore'")
  fi
  if grep --quiet --line-regexp pending_restore <<<"$tables"; then
    pending=$(sql "SELECT name FROM genestack.pending_restore WHERE name = '$restore'")
  fi
}

case $action in
check)
  read_state "$3"
  if [ -n "$ended" ] && [ -z "$pending" ]; then
    echo "Restore $3 finished at $ended UTC. Nothing to do."
    touch "$4"
  fi
  ;;
swapped)
  read_state "$3"
  [ -z "$ended" ] || echo swapped
  ;;
finish) sql "DROP TABLE IF EXISTS genestack.pending_restore" ;;
*) exit 2 ;;
esac
