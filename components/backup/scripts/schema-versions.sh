#!/bin/bash
# Prints each database with tables, a tab, and a checksum of its Alembic revisions, columns, indexes and constraints. The revisions
# alone would miss a migration that was killed, because MariaDB commits each schema change at once.
#
#   schema-versions.sh OPTION...      OPTION: of MariaDB's clients, to reach the server
set -euo pipefail
source "${0%/*}/restore-common.sh"
server=("$@")
bash "${0%/*}/wait-for-database.sh" "${server[@]}"
sql() { mariadb "${server[@]}" --batch --skip-column-names -e "$1"; }

# Found by their column, because some services rename the table alembic_version or have several.
revisions=$(sql "SELECT CONCAT('UNION ALL SELECT ''', table_schema, ''', CRC32(version_num) FROM \`', table_schema, '\`.\`', table_name, '\`')
  FROM information_schema.columns WHERE $backed_up AND column_name = 'version_num'")
sql "SELECT table_schema, SUM(checksum) FROM (
    SELECT table_schema, CRC32(CONCAT_WS(' ', table_name, column_name, column_type, is_nullable, column_default)) AS checksum
      FROM information_schema.columns WHERE $backed_up
    UNION ALL SELECT table_schema, CRC32(CONCAT_WS(' ', table_name, index_name, seq_in_index, column_name, non_unique))
      FROM information_schema.statistics WHERE $backed_up
    UNION ALL SELECT table_schema, CRC32(CONCAT_WS(' ', table_name, constraint_name, column_name))
      FROM information_schema.key_column_usage WHERE $backed_up
    $revisions
  ) AS parts GROUP BY table_schema ORDER BY table_schema"
