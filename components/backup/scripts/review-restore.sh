#!/bin/bash
# Prints the findings that a restore would have, and changes nothing: it restores on a scratch server, which has a copy of the
# current tables that the safeguards read.
#
#   review-restore.sh --host=NAME FOLDER [DATABASE...]      DATABASE: default is all
set -euo pipefail
source "${0%/*}/restore-common.sh"

if [[ $1 != --host=* ]]; then
  # Under scratch-server.sh.
  folder=$1 socket=$2
  readarray -t chosen <"$folder/chosen"
  zstd --decompress --stdout "$folder/current.sql.zst" | mariadb "$socket" --user=root
  bash "${0%/*}/restore-databases.sh" "$socket" "$folder" review "${chosen[@]}" >/dev/null
  exec bash "${0%/*}/findings.sh" "$socket" last
fi

server=("$1" --user=root) folder=$2
bash "${0%/*}/wait-for-database.sh" "${server[@]}"
sql() { mariadb "${server[@]}" --batch --skip-column-names <<<"$1"; }

dump() {
  echo "CREATE DATABASE \`$1\`; USE \`$1\`;"
  mariadb-dump "${server[@]}" --single-transaction --skip-add-locks --no-tablespaces "$@"
}

databases=$(sql "SELECT DISTINCT table_schema FROM information_schema.tables WHERE $backed_up OR table_schema = 'genestack'")
while read -r name; do
  if [ "$name" = genestack ]; then
    dump genestack
  else
    readarray -t used < <(tables_of "$(safeguards_of "$name")")
    tables=$(tables_in "$name" "${used[@]}")
    # shellcheck disable=SC2086
    [ -z "$tables" ] || dump "$name" $tables
  fi
done <<<"$databases" | zstd --quiet --force -o "$folder/current.sql.zst"

for name in "${@:3}"; do echo "$name"; done >"$folder/chosen"
bash "${0%/*}/scratch-server.sh" "$folder" "${0##*/}"
