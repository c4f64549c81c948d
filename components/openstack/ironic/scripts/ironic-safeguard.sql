-- Tables: nodes

-- Ironic would power off a node that has been deployed since the backup, and give it to another tenant.
-- It ends the maintenance after a power failure by itself. A node that has been unenrolled may be in use elsewhere.
-- After an earlier restore, only the reason shows that the live row is outdated.
SET @reason = 'Its state or instance has changed since the restored backup';
UPDATE nodes AS restored LEFT JOIN ironic.nodes AS live USING (uuid)
SET restored.maintenance = TRUE, restored.maintenance_reason = @reason, restored.fault = NULL
WHERE (NOT restored.maintenance OR restored.fault = 'power failure') AND EXISTS (SELECT * FROM ironic.nodes)
  AND (live.maintenance_reason = BINARY @reason
    OR NOT (restored.instance_uuid <=> live.instance_uuid AND restored.provision_state <=> live.provision_state));

INSERT findings (outcome, kind, id, name)
SELECT 'kept', 'state of a bare metal node, by maintenance mode', uuid, name FROM nodes WHERE maintenance_reason = BINARY @reason;

CALL keep('owner, lessee or protection of a bare metal node', 'nodes', 'uuid', 'restored.name', 'owner, lessee, protected');
-- It has the password of the BMC.
CALL keep(NULL, 'nodes', 'uuid', NULL, 'driver_info');

UPDATE nodes SET fault = NULL WHERE fault = 'power failure' AND uuid NOT IN (SELECT uuid FROM ironic.nodes);
CALL freeze('bare metal node', 'nodes', 'uuid', 'name', 'owner, lessee', 'maintenance = TRUE', 'TRUE');
