#!/bin/bash
# Raises the AUTO_INCREMENT counters of the staging databases above every id that was issued before the restore. Ids outlive
# their rows: Nova derives libvirt's domain names from them.
#
#   advance-counters.sh SUFFIX OPTION...      SUFFIX: of their names; OPTION: of MariaDB's clients, to reach the server
set -euo pipefail
suffix=$1 server=("${@:2}")
sql() { mariadb "${server[@]}" --batch --skip-column-names; }
# For rows that the services insert until the tables are swapped.
headroom=1000
# For rows since the backup, where the table that had them is lost: it is missing, or new and so behind the backup.
margin=1000000

# Columns without room for a margin get none.
statements=$(sql <<<"SELECT CONCAT('ALTER TABLE \`', restored.table_schema, '\`.\`', restored.table_name, '\` AUTO_INCREMENT = ',
    GREATEST(restored.auto_increment, IFNULL(live.auto_increment, 0)) + CASE
      WHEN id.data_type NOT IN ('int', 'bigint') THEN 0
      WHEN id.data_type = 'int' AND restored.auto_increment > 2000000000 THEN 0
      WHEN live.auto_increment >= restored.auto_increment THEN $headroom
      ELSE $margin
    END, ';')
  FROM information_schema.tables restored
  JOIN information_schema.columns id USING (table_schema, table_name)
  LEFT JOIN information_schema.tables live
    ON CONCAT(live.table_schema, '$suffix') = restored.table_schema AND live.table_name = restored.table_name
  WHERE restored.table_schema REGEXP '$suffix$' AND id.extra LIKE '%auto_increment%'")
sql <<<"$statements"
