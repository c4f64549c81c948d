-- Tables: notifications hosts failover_segments

-- The engine retries these, and would evacuate a node that has recovered since.
CALL keep(NULL, 'notifications', 'notification_uuid', NULL, 'status');
CALL freeze('failure notification', 'notifications', 'notification_uuid', 'type', 'source_host_uuid', 'status = "ignored"',
  'status IN ("new", "running", "error")');

-- Both switch evacuations off.
CALL keep('maintenance of a host', 'hosts', 'uuid', 'restored.name', 'on_maintenance');
CALL keep('enabled flag of a segment', 'failover_segments', 'uuid', 'restored.name', 'enabled');
