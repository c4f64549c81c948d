-- Tables: volumes quota_usages volume_admin_metadata volume_attachment volume_metadata volume_glance_metadata snapshots transfers
-- Tables: volume_types volume_type_extra_specs volume_type_projects encryption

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

-- A volume that was created since and is attached stays, because its instance still uses it (see nova-safeguard.sql).
CREATE TEMPORARY TABLE added (PRIMARY KEY (id))
SELECT id, display_name, volume_type_id FROM cinder.volumes
WHERE NOT deleted AND attach_status = 'attached' AND id NOT IN (SELECT id FROM volumes);
CREATE TEMPORARY TABLE added_types SELECT DISTINCT volume_type_id AS id FROM added WHERE volume_type_id NOT IN (SELECT id FROM volume_types);
CALL copy('volume_types', 'id IN (SELECT id FROM added_types)');
CALL copy('volume_type_extra_specs', 'volume_type_id IN (SELECT id FROM added_types)');
CALL copy('encryption', 'volume_type_id IN (SELECT id FROM added_types)');
CALL copy('volumes', 'id IN (SELECT id FROM added)');
CALL copy('volume_metadata', 'volume_id IN (SELECT id FROM added)');
CALL copy('volume_admin_metadata', 'volume_id IN (SELECT id FROM added)');
CALL copy('volume_glance_metadata', 'volume_id IN (SELECT id FROM added)');
INSERT findings (outcome, kind, id, name) SELECT 'kept', 'new volume in use', id, added.display_name FROM added JOIN volumes USING (id);

-- Attachments.
INSERT IGNORE findings (outcome, kind, id, name)
SELECT 'kept', 'attachment of a volume', volume_id, restored.display_name FROM (
  SELECT volume_id, instance_uuid FROM volume_attachment WHERE NOT deleted
  UNION ALL SELECT volume_id, instance_uuid FROM cinder.volume_attachment WHERE NOT deleted
) AS attachments JOIN volumes AS restored ON restored.id = volume_id JOIN cinder.volumes AS live USING (id)
GROUP BY volume_id, instance_uuid HAVING COUNT(*) = 1;
CALL mirror('volume_attachment', 'volume_id IN (SELECT id FROM cinder.volumes)');
CALL keep(NULL, 'volumes', 'id', NULL, 'attach_status');

-- Statuses that say who may use a volume. One whose operation will not continue gets the status that its attachments imply.
SET @settled = 'available,in-use,reserved,attaching,detaching,awaiting-transfer,maintenance';
UPDATE volumes AS restored JOIN cinder.volumes AS live USING (id)
SET restored.status = CASE
  WHEN FIND_IN_SET(live.status, @settled) THEN live.status
  WHEN live.attach_status = 'attached' THEN 'in-use'
  ELSE 'available'
END
WHERE NOT restored.deleted AND (FIND_IN_SET(restored.status, @settled) OR live.attach_status = 'attached');

-- Transfers. Both projects' usage is recounted. A transfer that was accepted or withdrawn still has a key that somebody knows.
UPDATE quota_usages SET until_refresh = 1 WHERE project_id IN (
  SELECT project_id FROM (
    SELECT id, project_id FROM volumes WHERE NOT deleted UNION ALL SELECT id, project_id FROM cinder.volumes WHERE NOT deleted
  ) AS owners GROUP BY id, project_id HAVING COUNT(*) = 1
);
CALL keep('owner of a volume', 'volumes', 'id', 'restored.display_name', 'project_id, user_id');
CALL keep('owner of a snapshot', 'snapshots', 'id', 'restored.display_name', 'project_id, user_id');
CALL mirror('transfers', 'volume_id IN (SELECT id FROM cinder.volumes)');
CALL withhold('volume transfer', 'transfers', 'id', 'display_name', 'volume_id, source_project_id', 'NOT deleted');

-- A transfer gives an encrypted volume a copy of its key, and deletes the old one.
UPDATE volumes AS restored JOIN cinder.volumes AS live USING (id, deleted)
SET restored.encryption_key_id = live.encryption_key_id
WHERE NOT deleted AND restored._name_id <=> live._name_id;

CALL keep('visibility of a volume type', 'volume_types', 'id', 'restored.name', 'is_public');
CALL withhold('access to a private volume type', 'volume_type_projects', 'volume_type_id, project_id, deleted',
  '(SELECT name FROM volume_types WHERE volume_types.id = volume_type_id)', 'volume_type_id, project_id', 'deleted = 0');

INSERT findings (outcome, kind, id, name)
SELECT 'revived', 'volume, without its contents', id, restored.display_name
FROM volumes AS restored JOIN cinder.volumes AS live USING (id) WHERE live.deleted AND NOT restored.deleted;

-- In this status, Cinder refuses to attach, detach, extend, copy, transfer or delete it.
CALL freeze('volume', 'volumes', 'id', 'display_name', 'project_id', 'status = "maintenance"', 'NOT deleted');
