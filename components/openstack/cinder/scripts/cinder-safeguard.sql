-- Cinder recounts such a project's usage at its next reservation.
UPDATE quota_usages SET until_refresh = 1
WHERE project_id IN (
  SELECT restored.project_id FROM volumes AS restored JOIN cinder.volumes AS live USING (id, deleted) WHERE live.size > restored.size
);

-- Cinder checks a new size against this one only, so extending a volume that has grown since could truncate it.
UPDATE volumes AS restored JOIN cinder.volumes AS live USING (id, deleted)
SET restored.size = live.size
WHERE live.size > restored.size;

-- At startup, cinder-volume would resume a deletion that has failed, although the volume may be in use again.
UPDATE volumes AS restored JOIN cinder.volumes AS live USING (id, deleted)
SET restored.status = 'available'
WHERE restored.status = 'deleting' AND live.status <> 'deleting';

-- A volume that has been migrated or retyped since is stored under a new ID. With this record, `genestack orphans` keeps that file.
INSERT volume_admin_metadata (volume_id, `key`, value, deleted)
SELECT id, 'name_id_after_backup', name_id, FALSE
FROM volumes JOIN (
  SELECT id, _name_id AS name_id FROM cinder.volumes WHERE NOT deleted
  UNION SELECT volume_id, value FROM cinder.volume_admin_metadata WHERE NOT deleted AND `key` = 'name_id_after_backup'
) AS live USING (id)
WHERE name_id <> COALESCE(_name_id, id) AND name_id NOT IN (SELECT value FROM volume_admin_metadata WHERE `key` = 'name_id_after_backup');
