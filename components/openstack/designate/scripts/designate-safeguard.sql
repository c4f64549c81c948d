-- Tables: zones recordsets records zone_transfer_requests shared_zones tsigkeys

-- Records that belonged to the previous owner move with a transferred zone.
UPDATE recordsets JOIN zones AS restored ON restored.id = zone_id JOIN designate.zones AS live ON live.id = zone_id
SET recordsets.tenant_id = live.tenant_id WHERE recordsets.tenant_id = restored.tenant_id AND live.tenant_id <> restored.tenant_id;
UPDATE records JOIN zones AS restored ON restored.id = zone_id JOIN designate.zones AS live ON live.id = zone_id
SET records.tenant_id = live.tenant_id WHERE records.tenant_id = restored.tenant_id AND live.tenant_id <> restored.tenant_id;
CALL keep('owner of a zone', 'zones', 'id', 'restored.name', 'tenant_id');

-- A transfer that was accepted or withdrawn still has a key that somebody knows.
CALL keep(NULL, 'zone_transfer_requests', 'id', NULL, 'status');
CALL freeze('zone transfer', 'zone_transfer_requests', 'id', '(SELECT name FROM zones WHERE zones.id = zone_id)', 'zone_id, tenant_id',
  'status = "DELETED"', 'status = "ACTIVE"');

CALL withhold('sharing of a zone', 'shared_zones', 'zone_id, target_project_id', '(SELECT name FROM zones WHERE zones.id = zone_id)',
  'zone_id, project_id, target_project_id', 'TRUE');
CALL copy('shared_zones', 'TRUE');

CALL keep('secret of a TSIG key', 'tsigkeys', 'id', 'restored.name', 'algorithm, secret');
CALL withhold('TSIG key', 'tsigkeys', 'id', 'name', 'resource_id', 'TRUE');
