# shellcheck shell=bash disable=SC2034
# What restores leave in the server, for other scripts to source.

# Of the databases that restore-databases.sh loads and swaps out. The last two are those of 96358fd.
staging_suffix='(@(new|old).{5}|_restored|_replaced)'

# SQL condition for the databases that are backed up.
backed_up="table_schema NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema', 'genestack')
  AND table_schema NOT REGEXP '$staging_suffix$'"

# Lists the restores that have written their keys (see restore-state.sh), with the caller's `sql`. Either table may be missing.
finished_restores() {
  local pending
  pending=$(sql "SELECT name FROM genestack.pending_restore" 2>/dev/null) || true
  sql "SELECT name FROM genestack.restores WHERE name <> '$pending'" 2>/dev/null || true
}

# Prints the SQL that apply-safeguards.sh runs for a database. Most have only one of the files, or none.
safeguards_of() {
  local file files=("${0%/*}/$1-prepare.sql")
  [ "${AS_IS:-}" = true ] || files+=("${0%/*}/$1-safeguard.sql")
  for file in "${files[@]}"; do [ ! -e "$file" ] || cat "$file"; done
}

# Lists the tables that such SQL uses, which it names in lines that begin with "-- Tables: ".
tables_of() { sed --quiet 's/^-- Tables: //p' <<<"$1" | tr ' ' '\n' | sort --unique; }

# tables_in DATABASE TABLE... lists those of the tables that exist, with the caller's `sql`.
tables_in() {
  sql "SELECT table_name FROM information_schema.tables WHERE table_schema = '$1' AND table_name IN ($(printf "'%s'," "${@:2}")NULL)"
}
