#!/bin/bash
# Writes all databases of the cloud into a folder, as they were at one moment, and beside them their names, sizes and
# schema versions.
#
#   dump-databases.sh FOLDER OPTION...      OPTION: of MariaDB's clients, to reach the server
set -euo pipefail
source "${0%/*}/restore-common.sh"
folder=$1 server=("${@:2}")
bash "${0%/*}/wait-for-database.sh" "${server[@]}"
sql() { mariadb "${server[@]}" --batch --skip-column-names -e "$1"; }
# Including empty ones, whose tables the binary log may create later. A directory such as lost+found is listed as #mysql50#NAME.
databases="SELECT table_schema FROM (SELECT schema_name AS table_schema FROM information_schema.schemata) AS schemata
  WHERE $backed_up AND table_schema NOT LIKE '#mysql50#%' ORDER BY 1"

tables() {
  sql "$databases" && bash "${0%/*}/schema-versions.sh" "${server[@]}" | tee "$folder/schemas.tsv"
}

dump() {
  # The backup is named after this file's modification time.
  sql "SELECT table_schema, SUM(data_length + index_length) FROM information_schema.tables
    WHERE $backed_up GROUP BY table_schema" >"$folder/databases.tsv"
  finished_restores >"$folder/restores"
  [ -s "$folder/databases.tsv" ] || exit 0
  listed=$(sql "$databases")
  readarray -t names <<<"$listed"

  # In one transaction, which holds nobody up. Servers of a cluster refuse locks.
  options=(--single-transaction --skip-add-locks --no-tablespaces)
  # Since 11.8 the default loads each table in one transaction, which Galera rejects above wsrep_max_ws_size.
  options+=(--skip-no-autocommit)
  # In a comment, where the server's log of changes goes on.
  [ "$(sql "SELECT @@log_bin")" = 0 ] || options+=(--master-data=2)
  mariadb-dump "${server[@]}" "${options[@]}" --databases "${names[@]}" |
    zstd --quiet --force -o "$folder/databases.sql.zst"
}

# The transaction keeps rows as they were, and not tables: one that an update changes meanwhile is written as it is later, and the
# log would change it once more.
# Such a change can also make the dump fail, so a failure counts only if the schema stayed the same.
known=none status=0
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
