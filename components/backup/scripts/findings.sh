#!/bin/bash
# Reads and changes genestack.findings: what the last restore of each database has kept, frozen, revived or reopened.
#
#   findings.sh SERVER last                     those of the last restore; SERVER: --host=NAME or --socket=PATH
#   findings.sh SERVER frozen [CHOICE...]       what is frozen
#   findings.sh SERVER unfreeze [CHOICE...]     unfreezes it
#
# A CHOICE is the ID of a frozen item or of one of its owners, the name of a project or user, or --except=ID. Default: all.
# The output is a line of JSON for each outcome and kind, with the count and the first items.
set -euo pipefail
server=("$1" --user=root --default-character-set=utf8mb4) action=$2
bash "${0%/*}/wait-for-database.sh" "${server[@]}"
sql() { mariadb "${server[@]}" --batch --raw --skip-column-names <<<"$1"; }
# A container's log is rotated at 10 MiB.
limit=1000

# In hexadecimal, because it is the user's text.
literal() { echo "X'$(printf %s "$1" | od --address-radix=n --format=x1 --output-duplicates | tr --delete ' \n')'"; }

print() {
  sql "SET group_concat_max_len = 16777216;
    SELECT JSON_OBJECT('outcome', outcome, 'kind', kind, 'count', COUNT(*),
      'items', JSON_ARRAYAGG(JSON_OBJECT('id', id, 'name', name) ORDER BY name, id LIMIT $limit))
    FROM genestack.findings WHERE $1 GROUP BY outcome, kind"
}

id_of() {
  local ids=
  # A project could be named like the ID of another one.
  [[ $1 =~ ^[0-9a-f-]{32,}$ ]] || ids=$(sql "SELECT id FROM keystone.project WHERE BINARY name = $(literal "$1")
    UNION SELECT user_id FROM keystone.local_user WHERE BINARY name = $(literal "$1")") || exit
  if [[ $ids == *$'\n'* ]]; then
    echo "Several projects or users are named $1. Choose by ID: ${ids//$'\n'/, }" >&2
    exit 1
  fi
  echo "${ids:-$1}"
}

# Otherwise no restore has run yet.
exists=$(sql "SELECT 1 FROM information_schema.tables WHERE table_schema = 'genestack' AND table_name = 'findings'")
[ -n "$exists" ] || exit 0

if [ "$action" = last ]; then
  print "restore = (SELECT name FROM genestack.restores ORDER BY ended DESC LIMIT 1)"
  exit
fi

selected="outcome = 'frozen' AND restore IN (SELECT name FROM genestack.restores)" chosen=
for choice in "${@:3}"; do
  if [[ $choice == --except=* ]]; then
    selected+=" AND id <> $(literal "${choice#--except=}")"
  else
    id=$(id_of "$choice")
    chosen+=" OR id = $(literal "$id") OR FIND_IN_SET($(literal "$id"), BINARY REPLACE(owners, ' ', ','))"
  fi
done
[ -z "$chosen" ] || selected+=" AND (FALSE $chosen)"

found=$(print "$selected")
if [ "$action" = unfreeze ]; then
  # The statements can be repeated, so the findings go only after all have succeeded.
  sql "SELECT CONCAT(remedy, ';') FROM genestack.findings WHERE $selected" | mariadb "${server[@]}"
  sql "DELETE FROM genestack.findings WHERE $selected"
fi
echo "$found"
