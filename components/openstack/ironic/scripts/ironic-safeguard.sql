-- Ironic would power off a node that has been deployed since the backup, and give it to another tenant.
UPDATE nodes AS restored JOIN ironic.nodes AS live USING (uuid)
SET restored.maintenance = TRUE, restored.maintenance_reason = 'Its state or instance has changed since the restored backup'
WHERE NOT restored.maintenance
  AND NOT (restored.instance_uuid <=> live.instance_uuid AND restored.provision_state <=> live.provision_state);
