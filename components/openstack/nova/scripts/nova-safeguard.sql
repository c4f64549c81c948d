-- An instance that has moved since the backup must not start on its old node, with the same disks.
-- moved_lock.py recognizes the reason of its lock. After an earlier restore, only that has its real node.
SET @moved = 'Moved since the restored backup to ';
INSERT instance_system_metadata (instance_uuid, `key`, value, deleted)
SELECT uuid, 'locked_reason', CONCAT(@moved, location), 0
FROM (
  SELECT uuid, restored.host, COALESCE(SUBSTRING_INDEX(reason.value, ' ', -1), live.host) AS location
  FROM instances AS restored JOIN nova.instances AS live USING (uuid)
  LEFT JOIN nova.instance_system_metadata AS reason
    ON reason.instance_uuid = uuid AND reason.`key` = 'locked_reason' AND reason.deleted = 0
    AND reason.value LIKE BINARY CONCAT(@moved, '%') AND live.locked_by = 'admin'
  WHERE restored.deleted = 0 AND live.deleted = 0
) AS located
WHERE location IS NOT NULL AND NOT host <=> location;

DELETE older FROM instance_system_metadata AS older JOIN instance_system_metadata AS newer USING (instance_uuid, `key`)
WHERE older.`key` = 'locked_reason' AND older.id < newer.id;

-- Only these reasons lack a time.
UPDATE instances JOIN instance_system_metadata AS reason ON reason.instance_uuid = uuid
SET locked = TRUE, locked_by = 'admin'
WHERE reason.`key` = 'locked_reason' AND reason.deleted = 0 AND reason.created_at IS NULL;

-- At startup, nova-compute destroys the instances of unfinished evacuations from its node, even if they have returned since.
UPDATE migrations AS restored JOIN nova.migrations AS live USING (uuid)
SET restored.status = live.status
WHERE restored.migration_type = 'evacuation' AND live.status IN ('completed', 'failed', 'error');

-- With reclaim_instance_interval, it would delete an instance that has been undeleted since.
UPDATE instances AS restored JOIN nova.instances AS live USING (uuid)
SET restored.vm_state = 'stopped', restored.deleted_at = NULL
WHERE restored.deleted = 0 AND live.deleted = 0 AND restored.vm_state = 'soft-delete' AND live.vm_state <> 'soft-delete';

-- It would stop an instance that has been started since, and start a stopped one with volumes that another may now use.
UPDATE instances AS restored JOIN nova.instances AS live USING (uuid, host, deleted)
SET restored.power_state = live.power_state, restored.vm_state = live.vm_state
WHERE restored.deleted = 0
  AND restored.vm_state IN ('active', 'stopped', 'paused', 'suspended') AND live.vm_state IN ('active', 'stopped', 'paused', 'suspended');

-- It would repeat or revert a task that has ended since, such as a resize.
UPDATE instances AS restored JOIN nova.instances AS live USING (uuid, deleted)
SET restored.task_state = NULL
WHERE restored.deleted = 0 AND NOT restored.task_state <=> live.task_state;

-- It refuses to start on a node that has instances but no service. After a rollback, the live version would be too new.
INSERT services (uuid, host, `binary`, topic, disabled, disabled_reason, forced_down, report_count, deleted, created_at, version)
SELECT uuid, host, `binary`, topic, disabled, disabled_reason, forced_down, 0, 0, created_at,
  COALESCE((SELECT MAX(version) FROM services AS restored), version)
FROM nova.services AS live
WHERE deleted = 0 AND `binary` = 'nova-compute' AND NOT EXISTS (
  SELECT * FROM services AS restored WHERE restored.host = live.host AND restored.`binary` = live.`binary` AND restored.deleted = 0
);
