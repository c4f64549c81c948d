#!/bin/bash
# Puts the databases of a restore point in the place of today's.
#
#   restore-databases.sh SERVER FOLDER RESTORE [DATABASE...]      SERVER: --host=NAME or --socket=PATH
#                                                                 RESTORE: the name of this restore, which is done once
#                                                                 DATABASE: default is all
#
# They are loaded beside today's, under names of their own, and take the place of these in one statement, which a server
# completes or takes back: whatever fails before leaves the cloud as it was.
set -euo pipefail
source "${0%/*}/restore-common.sh"
server=("$1" --user=root) folder=$2 restore=$3
bash "${0%/*}/wait-for-database.sh" "${server[@]}"
# On standard input, because the statement that swaps the tables can exceed Linux's 128 KiB for one argument.
sql() { mariadb "${server[@]}" --batch --skip-column-names <<<"$1"; }
ending() { sql "SELECT schema_name FROM information_schema.schemata WHERE schema_name REGEXP '$1$'"; }
drop() { ending "$1" | while read -r name; do sql "DROP DATABASE IF EXISTS \`$name\`"; done; }

# Galera has no cluster-wide locks. With its own staging databases, a restore cannot swap in what another one is still loading.
# The suffix leaves 55 of MariaDB's 64 characters for the name.
printf -v attempt %05x $((SRANDOM >> 12))
restored=@new$attempt replaced=@old$attempt

# What an interrupted restore has left. A restore that is still loading fails.
drop "$staging_suffix"

sql "CREATE DATABASE IF NOT EXISTS genestack;
  CREATE TABLE IF NOT EXISTS genestack.restores (name VARCHAR(255) PRIMARY KEY, ended DATETIME NOT NULL) ENGINE=InnoDB;
  CREATE TABLE IF NOT EXISTS genestack.findings (
    number SERIAL PRIMARY KEY, restore VARCHAR(255) NOT NULL, db VARCHAR(64) NOT NULL,
    outcome VARCHAR(16), kind VARCHAR(64), id VARCHAR(255), name TEXT, owners MEDIUMTEXT, remedy MEDIUMTEXT
  ) ENGINE=InnoDB CHARACTER SET utf8mb4 COLLATE utf8mb4_bin"
# An earlier attempt may have swapped the tables and failed afterwards.
ended=$(sql "SELECT ended FROM genestack.restores WHERE name = '$restore'")
if [ -n "$ended" ]; then
  echo "$restore: the databases were restored at $ended UTC"
  exit
fi
# As it was at the end of the log that belongs to it.
[ ! -e "$folder/log.sql.zst" ] || bash "${0%/*}/scratch-server.sh" "$folder" replay-log.sh

# A statement is a line of its own in a dump, and line breaks in values are escaped.
# Older dumps load each table in one transaction, which Galera rejects above wsrep_max_ws_size.
# shellcheck disable=SC2016
zstd --decompress --stdout "$folder/databases.sql.zst" |
  LC_ALL=C awk -v chosen="$(printf '`%s`' "${@:4}")" -v count_file="$folder/table-count" '
    /^-- Current Database: / { skip = chosen != "``" && !index(chosen, $4) }
    skip { next }
    /^CREATE TABLE / { tables++ }
    { print }
    END { print tables + 0 >count_file }' |
  LC_ALL=C sed --regexp-extended 's/^(CREATE DATABASE .*|USE )`([^`]+)`/\1`\2'"$restored"'`/
    s/^(SET @OLD_AUTOCOMMIT=@@AUTOCOMMIT, @@AUTOCOMMIT=)0;$/\11;/' |
  mariadb "${server[@]}"

moves() {
  sql "SELECT CONCAT('\`$1\`.\`', table_name, '\` TO \`$2\`.\`', table_name, '\`') FROM information_schema.tables
    WHERE table_schema = '$1' AND table_type IN ('BASE TABLE', 'SYSTEM VERSIONED')"
}
# A database that was still empty at the time of the backup keeps its tables.
filled=$(sql "SELECT DISTINCT table_schema FROM information_schema.tables WHERE table_schema REGEXP '$restored$'")
all=$(for new in $filled; do
  name=${new%"$restored"}
  character="CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci"
  sql "CREATE DATABASE IF NOT EXISTS \`$name\` $character; CREATE DATABASE \`$name$replaced\` $character"
  moves "$name" "$name$replaced"
  moves "$new" "$name"
done)
# If a table is dropped after this check, RENAME TABLE fails as a whole.
if [ "$(grep --count "$restored" <<<"$all")" != "$(<"$folder/table-count")" ]; then
  echo "Loaded tables are missing, probably because another restore started. This restore replaced no data." >&2
  exit 1
fi

bash "${0%/*}/advance-counters.sh" "$restored" "${server[@]}"

# Before the swap, so that the restore never looks finished without its keys. See restore-state.sh.
sql "DROP TABLE IF EXISTS genestack.pending_restore;
  CREATE TABLE genestack.pending_restore (name VARCHAR(255) PRIMARY KEY) ENGINE=InnoDB;
  INSERT INTO genestack.pending_restore VALUES ('$restore')"

# Their open transactions would hold up the safeguards and the swap.
end_other_sessions() {
  mariadb "${server[@]}" --delimiter=// -e "BEGIN NOT ATOMIC
    DECLARE CONTINUE HANDLER FOR 1094 BEGIN END; # it has ended itself
    FOR one IN (SELECT id FROM information_schema.processlist WHERE user NOT IN ('root', 'system user'))
    DO KILL one.id; END FOR;
  END"
}
end_other_sessions

# Of attempts that failed before their swap.
sql "DELETE FROM genestack.findings WHERE restore NOT IN (SELECT name FROM genestack.restores)"
names=NULL
# Keystone's come last, because a password that changes between them and the swap is lost.
for new in $(grep --invert-match ^keystone@ <<<"$filled") $(grep ^keystone@ <<<"$filled"); do
  names+=",'${new%"$restored"}'"
  bash "${0%/*}/apply-safeguards.sh" "${new%"$restored"}" "$new" "$restore" "${server[@]}" || {
    echo "The safeguards for ${new%"$restored"} failed, so no data was replaced." >&2
    echo "  fix: restore again, or without safeguards: genestack restore --as-is" >&2
    exit 1
  }
done

# What was frozen at the time of the backup is frozen again if the backup is taken as it is. Names begin with the backup's time.
in_backup=FALSE
[ "${AS_IS:-}" != true ] || in_backup="outcome = 'frozen' AND restore IN (
  SELECT name FROM genestack.restores WHERE DATE_FORMAT(ended, '%Y%m%dT%H%i%sZ') <= '$restore')"

end_other_sessions
sql "SET lock_wait_timeout = 60; RENAME TABLE $(paste --serial --delimiters=, <<<"$all");
  INSERT INTO genestack.restores VALUES ('$restore', UTC_TIMESTAMP());
  DELETE FROM genestack.findings WHERE db IN ($names) AND restore <> '$restore' AND NOT ($in_backup)"
drop "$restored"
drop "$replaced"
sql "SELECT CONCAT(outcome, ': ', kind, ': ', COUNT(*)) FROM genestack.findings WHERE restore = '$restore' GROUP BY outcome, kind"
echo "$restore: done"
