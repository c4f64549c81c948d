#!/bin/bash
# Replaces the dump in a folder by one with its log applied. Runs under scratch-server.sh.
#
#   replay-log.sh FOLDER --socket=PATH
set -euo pipefail
source "${0%/*}/restore-common.sh"
folder=$1 socket=$2
# The log may change root's password.
mariadb "$socket" --user=root -e "CREATE USER replay@localhost; GRANT ALL ON *.* TO replay@localhost WITH GRANT OPTION"
server=("$socket" --user=replay)

zstd --decompress --stdout "$folder/databases.sql.zst" | mariadb "${server[@]}"
# Up to the requested time; `latest` sorts after every time. Each transaction begins with a comment that has its time, such as
# "#261222  9:30:00 server id 1 ... GTID 0-1-5".
log() {
  zstd --decompress --stdout "$folder/log.sql.zst" | LC_ALL=C awk -v end="$(cat "$folder/log-end")" '
    /^#[0-9]+ .*\tGTID / {
      time = $2
      gsub(":", "", time)
      if (sprintf("20%sT%06dZ", substr($1, 2), time) > end) exit
    }
    1'
}
mariadb "${server[@]}" --force < <(log) 2>"$folder/errors" || [ $? = 1 ]
# Statements fail on what a dump excludes: accounts, the records of restores, and staging databases that a restore drops.
excluded="^ERROR ((1133|1141|1396) |1146 .*'genestack\.|1032 .*'findings'|1008 .*$staging_suffix')"
if grep '^ERROR ' "$folder/errors" | grep --invert-match --extended-regexp "$excluded"; then exit 1; fi
bash "${0%/*}/dump-databases.sh" "$folder" "${server[@]}"
