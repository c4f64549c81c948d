-- Tables: key_pairs flavor_projects flavors

-- New instances would accept a key that was deleted since.
CALL withhold('key pair', 'key_pairs', 'user_id, name, fingerprint', 'name', 'user_id', 'TRUE');

-- The flavors of Blazar's reservations are private too.
CALL withhold('access to a private flavor', 'flavor_projects', 'flavor_id, project_id',
  '(SELECT name FROM flavors WHERE flavors.id = flavor_id)', 'project_id', 'TRUE');
