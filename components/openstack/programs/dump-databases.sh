#!/bin/bash
# Writes all databases of the cloud into a folder, as they were at one moment, and beside them their names and sizes.
#
#   dump-databases.sh FOLDER OPTION...      OPTION: of MariaDB's clients, to reach the server
set -euo pipefail
folder=$1 server=("${@:2}")
bash "${0%/*}/wait-for-database.sh" "${server[@]}"
sql() { mariadb "${server[@]}" --batch --skip-column-names -e "$1"; }
own="table_schema NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema', 'genestack')
  AND table_schema NOT REGEXP '_(restored|replaced)$'"

# Of all tables, their columns, indexes and constraints.
tables() {
  sql "SELECT table_schema, table_name, column_name, column_type, is_nullable, column_default
      FROM information_schema.columns WHERE $own ORDER BY table_schema, table_name, ordinal_position;
    SELECT table_schema, table_name, index_name, column_name, non_unique
      FROM information_schema.statistics WHERE $own ORDER BY table_schema, table_name, index_name, seq_in_index;
    SELECT table_schema, table_name, constraint_name, column_name
      FROM information_schema.key_column_usage WHERE $own ORDER BY 1, 2, 3, 4" | cksum
}

dump() {
  sql "SELECT table_schema, SUM(data_length + index_length) FROM information_schema.tables
    WHERE $own GROUP BY table_schema" >"$folder/databases.tsv"
  # The restores that have finished (see restore-state.sh). Either table may be missing.
  pending=$(sql "SELECT name FROM genestack.pending_restore" 2>/dev/null) || true
  sql "SELECT name FROM genestack.restores WHERE name <> '$pending'" >"$folder/restores" 2>/dev/null || true
  readarray -t names < <(cut --fields=1 "$folder/databases.tsv")
  [ ${#names[@]} -gt 0 ] || exit 0

  # In one transaction, which holds nobody up. Servers of a cluster refuse locks.
  options=(--single-transaction --skip-add-locks --no-tablespaces)
  # In a comment, where the server's log of changes goes on.
  [ "$(sql "SELECT @@log_bin")" = 0 ] || options+=(--master-data=2)
  mariadb-dump "${server[@]}" "${options[@]}" --databases "${names[@]}" |
    zstd --quiet --force -o "$folder/databases.sql.zst"
}

# The transaction keeps rows as they were, and not tables: one that an update changes meanwhile is written as it is later, and the
# log would change it once more.
# Such a change can also make the dump fail, so a failure counts only if the schema stayed the same.
known='' status=0
while true; do
  current=$(tables)
  [ "$current" != "$known" ] || exit "$status"
  known=$current
  # Not `dump || status=$?`, which would turn errexit off inside the function.
  set +e
  (set -e && dump)
  status=$?
  set -e
done
