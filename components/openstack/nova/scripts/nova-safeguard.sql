-- Tables: instances instance_system_metadata migrations services block_device_mapping console_auth_tokens

-- An instance that has moved since the backup must not start on its old node, with the same disks. It gets a lock that
-- moved_lock.py recognizes. Users can give the same reason, but only this file writes one without created_at.
SET @moved = 'Moved since the restored backup to ';
SET @pattern = CONCAT(@moved, '%');

-- Such a lock in the backup may have been resolved since.
UPDATE instances AS restored JOIN nova.instances AS live USING (uuid, deleted)
JOIN instance_system_metadata AS reason ON reason.instance_uuid = uuid
SET restored.locked = FALSE, restored.locked_by = NULL
WHERE reason.`key` = 'locked_reason' AND reason.created_at IS NULL AND reason.value LIKE BINARY @pattern;

DELETE reason FROM instance_system_metadata AS reason JOIN instances ON reason.instance_uuid = uuid
WHERE reason.`key` = 'locked_reason' AND reason.created_at IS NULL AND NOT locked;

-- After an earlier restore, only the reason has the real node.
INSERT instance_system_metadata (instance_uuid, `key`, value, deleted)
SELECT uuid, 'locked_reason', CONCAT(@moved, location), 0
FROM (
  SELECT uuid, restored.host, COALESCE(SUBSTRING_INDEX(reason.value, ' ', -1), live.host) AS location
  FROM instances AS restored JOIN nova.instances AS live USING (uuid, deleted)
  LEFT JOIN nova.instance_system_metadata AS reason
    ON reason.instance_uuid = uuid AND reason.`key` = 'locked_reason' AND reason.created_at IS NULL AND reason.value LIKE BINARY @pattern
  WHERE restored.deleted = 0
) AS located
WHERE location IS NOT NULL AND NOT host <=> location;

DELETE older FROM instance_system_metadata AS older JOIN instance_system_metadata AS newer USING (instance_uuid, `key`)
WHERE older.`key` = 'locked_reason' AND older.id < newer.id;

UPDATE instances JOIN instance_system_metadata AS reason ON reason.instance_uuid = uuid
SET locked = TRUE, locked_by = 'admin'
WHERE reason.`key` = 'locked_reason' AND reason.created_at IS NULL;

-- At startup, nova-compute destroys the instances of unfinished evacuations from its node, even if they have returned since.
UPDATE migrations AS restored JOIN nova.migrations AS live USING (uuid)
SET restored.status = live.status
WHERE restored.migration_type = 'evacuation' AND live.status IN ('completed', 'failed', 'error');

-- Without the current records, it may have returned.
UPDATE migrations SET status = 'completed'
WHERE migration_type = 'evacuation' AND status IN ('accepted', 'pre-migrating', 'done')
  AND instance_uuid IN (SELECT uuid FROM instances) AND instance_uuid NOT IN (SELECT uuid FROM nova.instances);

-- An earlier restore may have removed the live record.
UPDATE migrations JOIN instance_system_metadata AS reason USING (instance_uuid)
SET status = 'completed'
WHERE migration_type = 'evacuation' AND status = 'done'
  AND reason.`key` = 'locked_reason' AND reason.created_at IS NULL AND SUBSTRING_INDEX(reason.value, ' ', -1) = source_compute;

-- With reclaim_instance_interval, nova-compute would delete an instance that has been undeleted since.
UPDATE instances AS restored LEFT JOIN nova.instances AS live USING (uuid)
SET restored.vm_state = 'stopped', restored.deleted_at = NULL
WHERE restored.deleted = 0 AND restored.vm_state = 'soft-delete'
  AND (live.uuid IS NULL OR live.deleted = 0 AND live.vm_state <> 'soft-delete');

-- It would stop an instance that has been started since, and start a stopped one with volumes that another may now use.
UPDATE instances AS restored JOIN nova.instances AS live USING (uuid, host, deleted)
SET restored.power_state = live.power_state, restored.vm_state = live.vm_state
WHERE restored.deleted = 0
  AND restored.vm_state IN ('active', 'stopped', 'paused', 'suspended') AND live.vm_state IN ('active', 'stopped', 'paused', 'suspended');

-- It would repeat or revert a task that has ended since, such as a resize. Its reset of a live migration does no harm.
UPDATE instances AS restored LEFT JOIN nova.instances AS live USING (uuid)
SET restored.task_state = NULL
WHERE restored.deleted = 0 AND IFNULL(live.deleted, 0) = 0
  AND restored.task_state <> 'migrating' AND NOT restored.task_state <=> live.task_state;

-- A node that has been drained since may be powered off at any time, and one that has been undrained is needed.
UPDATE services AS restored JOIN nova.services AS live USING (host, `binary`, deleted)
SET restored.disabled = live.disabled, restored.disabled_reason = live.disabled_reason, restored.forced_down = live.forced_down
WHERE restored.deleted = 0 AND restored.`binary` = 'nova-compute';

-- The image of an instance that has been shelved since is its only disk. With this record, `genestack orphans` keeps it.
INSERT instance_system_metadata (instance_uuid, `key`, value, deleted)
SELECT DISTINCT instance_uuid, CONCAT('shelved_image_id:', value), value, 0
FROM nova.instance_system_metadata AS live JOIN instances ON instance_uuid = uuid
WHERE live.`key` LIKE 'shelved_image_id%' AND instances.deleted = 0 AND NOT EXISTS (
  SELECT * FROM instance_system_metadata AS restored WHERE restored.instance_uuid = live.instance_uuid AND restored.value = live.value
);

-- An instance has the volumes that it has now, as in cinder-safeguard.sql. One that was deleted since returns without any.
INSERT IGNORE findings (outcome, kind, id, name)
SELECT 'kept', 'set of volumes of an instance', uuid, restored.display_name FROM (
  SELECT instance_uuid AS uuid, volume_id FROM block_device_mapping WHERE deleted = 0 AND destination_type = 'volume'
  UNION ALL SELECT instance_uuid, volume_id FROM nova.block_device_mapping WHERE deleted = 0 AND destination_type = 'volume'
) AS mappings JOIN instances AS restored USING (uuid) JOIN nova.instances AS live USING (uuid)
GROUP BY uuid, volume_id HAVING COUNT(*) = 1;
CALL mirror('block_device_mapping', 'deleted = 0 AND destination_type = "volume"
  AND instance_uuid IN (SELECT uuid FROM instances WHERE deleted = 0) AND instance_uuid IN (SELECT uuid FROM nova.instances)');

-- Locks that were set since, other than those above.
UPDATE instances AS restored JOIN nova.instances AS live USING (uuid, deleted)
SET restored.locked = TRUE, restored.locked_by = live.locked_by
WHERE restored.deleted = 0 AND live.locked AND restored.locked IS NOT TRUE AND uuid NOT IN (
  SELECT instance_uuid FROM nova.instance_system_metadata WHERE `key` = 'locked_reason' AND created_at IS NULL
);

INSERT findings (outcome, kind, id, name)
SELECT 'kept', 'node of a moved instance', uuid, display_name FROM instances
WHERE uuid IN (SELECT instance_uuid FROM instance_system_metadata WHERE `key` = 'locked_reason' AND created_at IS NULL);

INSERT findings (outcome, kind, id, name)
SELECT 'revived', 'instance, without its disks', uuid, restored.display_name
FROM instances AS restored JOIN nova.instances AS live USING (uuid) WHERE restored.deleted = 0 AND live.deleted <> 0;

-- A hard reboot could attach volumes that another instance uses by now.
CALL freeze('instance', 'instances', 'uuid', 'display_name', 'project_id', 'locked = TRUE, locked_by = "admin"', 'deleted = 0');

-- Links to consoles that have been revoked since.
CALL mirror('console_auth_tokens', 'TRUE');
