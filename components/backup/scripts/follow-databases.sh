#!/bin/bash
# Writes a dump of all databases and then their binary log into a folder, for backup_follow.py to upload.
#
#   follow-databases.sh FOLDER OPTION...      OPTION: of MariaDB's clients, to reach the server
#
# FOLDER/TIME has what dump-databases.sh writes, and a file NUMBER-TIME.sql.zst for every 20 s with changes. A new dump is taken
# after a day, after a restore, and when the server no longer has the same binary log, as after a failover. The modification
# times of three files show the progress:
#
#   FOLDER/TIME/read    all changes up to then are in that folder
#   FOLDER/saved        all changes up to then are in the store; for the readiness probe
#   FOLDER/seen         this script was not stuck; for the liveness probe
set -euo pipefail
source "${0%/*}/restore-common.sh"
folder=$1 server=("${@:2}")
bash "${0%/*}/wait-for-database.sh" "${server[@]}"
sql() { mariadb "${server[@]}" --batch --skip-column-names -e "$1"; }
now() { date --utc +%Y%m%dT%H%M%SZ; }
# The server's name, and its last transaction at a file and position of its binary log.
state() { sql "SELECT @@hostname, BINLOG_GTID_POS('$1', $2)"; }

# Without the restore that has yet to write its keys, which are saved with the dump.
restore_count() { finished_restores | wc --lines; }

# Writes the log of a dump until its folder is deleted, or the server has another binary log. A failed read is repeated.
follow() {
  local copy=$1 host=$2 file=$3 position=$4 number=0 known current time last end logs files next
  known=$(state "$file" "$position")
  while [[ $known == "$host"* ]] && sleep 20 && [ -d "$copy" ]; do
    current=$(state "$file" "$position") || continue
    [ "$current" = "$known" ] || break
    time=$(now)
    read -r last end _ < <(sql "SHOW MASTER STATUS") || continue
    if [ "$last $end" != "$file $position" ]; then
      logs=$(sql "SHOW BINARY LOGS") || continue
      readarray -t files < <(cut --fields=1 <<<"$logs" | sed --quiet "/^$file$/,\$p" | sed "/^$last$/q")
      mariadb-binlog "${server[@]}" --read-from-remote-server --start-position="$position" --stop-position="$end" \
        "${files[@]}" | zstd --quiet --force -o "$copy/part" || continue
      next=$(state "$last" "$end") || continue
      known=$next number=$((number + 1)) file=$last position=$end
      [[ $known == "$host"* ]] || break
      mv "$copy/part" "$(printf '%s/%06d-%s.sql.zst' "$copy" $number "$time")"
    fi
    touch "$copy/read" "$folder/seen"
  done
}

# The startup probe is the readiness probe, and must pass during the first dump.
touch "$folder/saved"
while true; do
  touch "$folder/seen"
  copy=$folder/$(now)
  rm --recursive --force "$folder/new"
  mkdir "$folder/new"
  touch "$folder/new/read"
  # A dump taken during a restore lacks the staging databases, without which its log cannot be replayed.
  restores=$(restore_count)
  # There may be no databases yet, or an update may drop tables during the dump.
  if ! host=$(sql "SELECT @@hostname") || ! bash "${0%/*}/dump-databases.sh" "$folder/new" "${server[@]}" ||
    [ ! -s "$folder/new/databases.tsv" ]; then
    sleep 20
    continue
  fi
  read -r file position < <(zstd --decompress --stdout "$folder/new/databases.sql.zst" |
    sed --quiet "/^-- CHANGE MASTER/{s/.*LOG_FILE='\(.*\)', .*LOG_POS=\([0-9]*\);.*/\1 \2/p;q}")
  mv "$folder/new" "$copy"

  # In the background, so that this log continues during the next dump.
  follow "$copy" "$host" "$file" "$position" &
  follower=$! renewal=$((SECONDS + 86400))
  while sleep 5 && kill -0 "$follower" 2>/dev/null && ((SECONDS < renewal && $(restore_count) <= restores)); do :; done
done
