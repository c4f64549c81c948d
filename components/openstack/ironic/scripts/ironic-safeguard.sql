-- Ironic would power off a node that has been deployed since the backup, and give it to another tenant.
-- It ends the maintenance after a power failure by itself. A node that has been unenrolled may be in use elsewhere.
-- After an earlier restore, only the reason shows that the live row is outdated.
SET @reason = 'Its state or instance has changed since the restored backup';
UPDATE nodes AS restored LEFT JOIN ironic.nodes AS live USING (uuid)
SET restored.maintenance = TRUE, restored.maintenance_reason = @reason, restored.fault = NULL
WHERE (NOT restored.maintenance OR restored.fault = 'power failure') AND EXISTS (SELECT * FROM ironic.nodes)
  AND (live.maintenance_reason = BINARY @reason
    OR NOT (restored.instance_uuid <=> live.instance_uuid AND restored.provision_state <=> live.provision_state));
