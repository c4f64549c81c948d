#!/bin/bash
# Says how many rows each database has got since a moment, as far as its tables know when their rows were made.
#
#   count-rows.sh MOMENT OPTION...      MOMENT: 20261222T093000Z; OPTION: of MariaDB's clients, to reach the server
set -euo pipefail
source "${0%/*}/restore-common.sh"
moment=${1//[!0-9]/} server=("${@:2}")
bash "${0%/*}/wait-for-database.sh" "${server[@]}"
sql() { mariadb "${server[@]}" --batch --skip-column-names; }

counts=$(sql <<<"SELECT CONCAT('SELECT ''', table_schema, ''' AS name, COUNT(*) AS number
    FROM \`', table_schema, '\`.\`', table_name, '\` WHERE created_at > ''$moment''')
  FROM information_schema.columns JOIN information_schema.tables USING (table_schema, table_name)
  WHERE column_name = 'created_at' AND table_type IN ('BASE TABLE', 'SYSTEM VERSIONED') AND $backed_up" |
  sed 's/\\n/ /g; $!s/$/ UNION ALL/')
[ -z "$counts" ] ||
  sql <<<"SELECT name, SUM(number) FROM ($counts) AS counts GROUP BY name HAVING SUM(number) > 0 ORDER BY name"
