#!/bin/bash
# Writes all databases into a folder, and then what changes in them, for restore_points.py to take away.
#
#   follow-databases.sh FOLDER OPTION...      OPTION: of MariaDB's clients, to reach the server
#
# FOLDER/TIME has what dump-databases.sh writes, and NUMBER-TIME.sql.zst for each 20 s since. Once it is deleted, or the server no
# longer has the log that it had, because another one took its place, all of it begins anew. The file FOLDER/seen is as old as
# the last look at the server.
set -euo pipefail
folder=$1 server=("${@:2}")
bash "${0%/*}/wait-for-database.sh" "${server[@]}"
sql() { mariadb "${server[@]}" --batch --skip-column-names -e "$1"; }
now() { date --utc +%Y%m%dT%H%M%SZ; }
# Which server it is, and the last transaction that its log had there.
state() { sql "SELECT @@hostname, BINLOG_GTID_POS('$file', $position)"; }

rm --recursive --force "${folder:?}"/*
while true; do
  touch "$folder/seen"
  copy=$folder/$(now)
  mkdir "$folder/new"
  host=$(sql "SELECT @@hostname")
  # There may be no databases yet, or tables that go meanwhile, in an update.
  if ! bash "${0%/*}/dump-databases.sh" "$folder/new" "${server[@]}" || [ ! -s "$folder/new/databases.tsv" ]; then
    rm --recursive "$folder/new"
    sleep 20
    continue
  fi
  read -r file position < <(zstd --decompress --stdout "$folder/new/databases.sql.zst" |
    sed --quiet "/^-- CHANGE MASTER/{s/.*LOG_FILE='\(.*\)', .*LOG_POS=\([0-9]*\);.*/\1 \2/p;q}")
  known=$(state)
  mv "$folder/new" "$copy"

  number=0
  while [[ $known == "$host"* ]] && sleep 20 && [ -d "$copy" ]; do
    # While the server is away, nothing changes.
    current=$(state) || continue
    [ "$current" = "$known" ] || break
    touch "$folder/seen"
    time=$(now)
    read -r last end _ < <(sql "SHOW MASTER STATUS")
    [ "$last $end" != "$file $position" ] || continue
    readarray -t files < <(sql "SHOW BINARY LOGS" | cut --fields=1 | sed --quiet "/^$file$/,/^$last$/p")
    mariadb-binlog "${server[@]}" --read-from-remote-server --start-position="$position" --stop-position="$end" \
      "${files[@]}" | zstd --quiet --force -o "$folder/part"
    number=$((number + 1)) file=$last position=$end
    known=$(state)
    mv "$folder/part" "$(printf '%s/%06d-%s.sql.zst' "$copy" $number "$time")" || true
  done
done
