#!/bin/bash
# Runs a service's SQL in the staging database with its backup, and adds what it has kept or frozen to genestack.findings.
#
#   apply-safeguards.sh DATABASE STAGING RESTORE OPTION...      OPTION: of MariaDB's clients, to reach the server
#
# DATABASE-prepare.sql lets the backup take effect. In DATABASE-safeguard.sql, current facts that protect data or access win over
# the backup, and rows without a current row are frozen; AS_IS=true skips it. Both read the current tables as DATABASE.TABLE.
set -euo pipefail
source "${0%/*}/restore-common.sh"
name=$1 staging=$2 restore=$3 server=("${@:4}")
sql() { mariadb "${server[@]}" --batch --skip-column-names <<<"$1"; }

script=$(safeguards_of "$name")
[ -n "$script" ] || exit 0
readarray -t tables < <(tables_of "$script")
record="INSERT genestack.findings (restore, db, outcome, kind, id, name, owners, remedy) SELECT '$restore', '$name'"

# The backup was taken during the service's first migration.
found=$(tables_in "$staging" "${tables[@]}")
if [ "$(wc --words <<<"$found")" != ${#tables[@]} ]; then
  sql "$record, 'unverified', 'database', '$name', 'incomplete in the backup', NULL, NULL"
  exit
fi

# If one current table is lost, all are read as empty ones: the others alone would give wrong answers.
live=$name
# shellcheck disable=SC2016
if ! error=$(sql "$(printf 'DO (SELECT 1 FROM `'"$name"'`.`%s` LIMIT 1);' "${tables[@]}")" 2>&1); then
  # Missing or corrupt. https://mariadb.com/kb/en/mariadb-error-code-reference/
  [[ $error =~ ERROR\ (1033|1034|1049|1146|1712|1812|1814|1877|1932)\  ]] || { echo "$error" >&2 && exit 1; }
  live=$name@oldempty
  sql "CREATE DATABASE \`$live\`"
  for table in "${tables[@]}"; do sql "CREATE TABLE \`$live\`.\`$table\` LIKE \`$staging\`.\`$table\`"; done
fi

mariadb "${server[@]}" --default-character-set=utf8mb4 "$staging" <<SQL
SET @name = '$name', @live = '$live';
$(<"${0%/*}/safeguard-procedures.sql")
${script// $name./ \`$live\`.}

DELETE FROM findings WHERE @live <> @name AND outcome = 'revived';
INSERT findings (outcome, kind, id, name) SELECT 'unverified', 'database', @name, 'its current tables are lost' FROM DUAL WHERE @live <> @name;
$record, findings.* FROM findings;
SQL
[ "$live" = "$name" ] || sql "DROP DATABASE \`$live\`"
