#!/bin/bash
# Restores a fetched backup with the script of a real restore, then checks every table and foreign key. Runs under
# scratch-server.sh.
#
#   test-restore.sh FOLDER --socket=PATH
set -euo pipefail
folder=$1 socket=$2
server=("$socket" --user=root)
bash "${0%/*}/restore-databases.sh" "$socket" "$folder" "restore test" >/dev/null

# It says what is wrong, and ends well nevertheless.
wrong=$(mariadb-check "${server[@]}" --all-databases --check --extended --silent)
[ -z "$wrong" ] || { echo "$wrong"; exit 1; }

sql() { mariadb "${server[@]}" --batch --skip-column-names; }
# A dump is loaded without a look at foreign keys. A column that is NULL names no row.
keys=$(sql <<<"SELECT CONCAT('SELECT ''', table_schema, '.', table_name, ' references rows of ', referenced_table_name,
    ' that are missing: ', constraint_name, ''' FROM \`', table_schema, '\`.\`', table_name, '\` child LEFT JOIN \`',
    referenced_table_schema, '\`.\`', referenced_table_name, '\` parent ON ',
    GROUP_CONCAT('child.\`', column_name, '\` = parent.\`', referenced_column_name, '\`' SEPARATOR ' AND '),
    ' WHERE parent.\`', MIN(referenced_column_name), '\` IS NULL AND ',
    GROUP_CONCAT('child.\`', column_name, '\` IS NOT NULL' SEPARATOR ' AND '), ' LIMIT 1;')
  FROM information_schema.key_column_usage WHERE referenced_table_name IS NOT NULL
  GROUP BY table_schema, table_name, constraint_name")
wrong=$(sql <<<"$keys")
[ -z "$wrong" ] || { echo "$wrong"; exit 1; }

sql <<<"
  SELECT CONCAT(COUNT(DISTINCT table_schema), ' databases with ', COUNT(*), ' tables: loaded and checked')
  FROM information_schema.tables WHERE table_schema NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema', 'genestack')"
