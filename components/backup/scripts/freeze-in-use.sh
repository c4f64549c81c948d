#!/bin/bash
# Freezes instances and volumes whose restored records contradict libvirt, as their safeguards freeze those that they cannot verify.
#
#   freeze-in-use.sh SERVER instance:UUID|volume:UUID...      SERVER: --host=NAME or --socket=PATH
set -euo pipefail
server=("$1" --user=root)
bash "${0%/*}/wait-for-database.sh" "${server[@]}"

record="INSERT genestack.findings (restore, db, outcome, kind, id, name, owners, remedy)
  SELECT (SELECT name FROM genestack.restores ORDER BY ended DESC LIMIT 1)"

for argument in "${@:2}"; do
  [[ $argument =~ ^(instance|volume):([0-9a-f-]{36})$ ]] || exit 2
  id=${BASH_REMATCH[2]}
  if [ "${BASH_REMATCH[1]}" = instance ]; then
    selected="uuid = '$id' AND deleted = 0 AND NOT locked_by <=> 'admin'"
    echo "$record, 'nova', 'frozen', 'instance', uuid, display_name, project_id,
        CONCAT('UPDATE nova.instances SET locked = ', QUOTE(locked), ', locked_by = ', QUOTE(locked_by), ' WHERE uuid = ''$id''')
      FROM nova.instances WHERE $selected;
      UPDATE nova.instances SET locked = TRUE, locked_by = 'admin' WHERE $selected;"
  else
    selected="id = '$id' AND status <> 'maintenance'"
    echo "$record, 'cinder', 'frozen', 'volume', id, display_name, project_id,
        CONCAT('UPDATE cinder.volumes SET status = ', QUOTE(status), ' WHERE id = ''$id'' AND status = ''maintenance''')
      FROM cinder.volumes WHERE $selected;
      UPDATE cinder.volumes SET status = 'maintenance' WHERE $selected;"
  fi
done | mariadb "${server[@]}"
