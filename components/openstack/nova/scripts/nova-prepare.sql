-- Tables: services compute_nodes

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
