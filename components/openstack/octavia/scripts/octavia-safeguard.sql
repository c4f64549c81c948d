-- Tables: load_balancer listener listener_cidr

-- These are restored, like the rules of security groups.
CALL report('reopened', 'load balancer that is disabled now', 'load_balancer', 'id, enabled', 'id', 'name',
  'enabled AND id IN (SELECT id FROM octavia.load_balancer)');
CALL report('reopened', 'listener that is disabled or deleted now', 'listener', 'id, enabled', 'id', 'name', 'enabled');
CALL report('reopened', 'allowed CIDR of a listener', 'listener_cidr', 'listener_id, cidr', 'CONCAT(listener_id, ":", cidr)', 'NULL', 'TRUE');

-- Without any, a listener allows all addresses.
INSERT findings (outcome, kind, id, name)
SELECT 'reopened', 'listener without allowed CIDRs', id, name FROM listener
WHERE id IN (SELECT listener_id FROM octavia.listener_cidr) AND id NOT IN (SELECT listener_id FROM listener_cidr);
