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
