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

-- An earlier restore may have removed the live record.
UPDATE migrations JOIN instance_system_metadata AS reason USING (instance_uuid)
SET status = 'completed'
WHERE migration_type = 'evacuation' AND status = 'done'
  AND reason.`key` = 'locked_reason' AND reason.created_at IS NULL AND SUBSTRING_INDEX(reason.value, ' ', -1) = source_compute;

-- With reclaim_instance_interval, nova-compute would delete an instance that has been undeleted since.
UPDATE instances AS restored JOIN nova.instances AS live USING (uuid)
SET restored.vm_state = 'stopped', restored.deleted_at = NULL
WHERE restored.deleted = 0 AND live.deleted = 0 AND restored.vm_state = 'soft-delete' AND live.vm_state <> 'soft-delete';

-- It would stop an instance that has been started since, and start a stopped one with volumes that another may now use.
UPDATE instances AS restored JOIN nova.instances AS live USING (uuid, host, deleted)
SET restored.power_state = live.power_state, restored.vm_state = live.vm_state
WHERE restored.deleted = 0
  AND restored.vm_state IN ('active', 'stopped', 'paused', 'suspended') AND live.vm_state IN ('active', 'stopped', 'paused', 'suspended');

-- It would repeat or revert a task that has ended since, such as a resize. Its reset of a live migration does no harm.
UPDATE instances AS restored JOIN nova.instances AS live USING (uuid, deleted)
SET restored.task_state = NULL
WHERE restored.deleted = 0 AND restored.task_state <> 'migrating' AND NOT restored.task_state <=> live.task_state;

-- A node that has been drained since may be powered off at any time, and one that has been undrained is needed.
UPDATE services AS restored JOIN nova.services AS live USING (host, `binary`, deleted)
SET restored.disabled = live.disabled, restored.disabled_reason = live.disabled_reason, restored.forced_down = live.forced_down
WHERE restored.deleted = 0 AND restored.`binary` = 'nova-compute';

-- nova-compute refuses to start on a node that has instances but no service. After a rollback, the live version would be too new.
INSERT services (uuid, host, `binary`, topic, disabled, disabled_reason, forced_down, report_count, deleted, created_at, version)
SELECT uuid, host, `binary`, topic, disabled, disabled_reason, forced_down, 0, 0, created_at,
  COALESCE((SELECT MAX(version) FROM services AS restored), version)
FROM nova.services AS live
WHERE deleted = 0 AND `binary` = 'nova-compute' AND NOT EXISTS (
  SELECT * FROM services AS restored
  WHERE restored.uuid = live.uuid OR (restored.host = live.host AND restored.`binary` = live.`binary` AND restored.deleted = 0)
);

-- If such a node had been removed before, Nova undeletes its record, and discovers it again only without this mark.
UPDATE compute_nodes SET mapped = 0 WHERE deleted <> 0;

-- The image of an instance that has been shelved since is its only disk. With this record, `genestack orphans` keeps it.
INSERT instance_system_metadata (instance_uuid, `key`, value, deleted)
SELECT DISTINCT instance_uuid, CONCAT('shelved_image_id:', value), value, 0
FROM nova.instance_system_metadata AS live JOIN instances ON instance_uuid = uuid
WHERE live.`key` LIKE 'shelved_image_id%' AND instances.deleted = 0 AND NOT EXISTS (
  SELECT * FROM instance_system_metadata AS restored WHERE restored.instance_uuid = live.instance_uuid AND restored.value = live.value
);
