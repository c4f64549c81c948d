-- Tables: projects kek_data secrets encrypted_data secret_store_metadata secret_user_metadata secret_consumer_metadata
-- Tables: secret_acls secret_acl_users containers container_secret container_consumer_metadata container_acls container_acl_users

-- Secrets that were created since stay: they may be the keys of volumes, backups and vTPMs that exist.
INSERT findings (outcome, kind, id, name)
SELECT 'kept', 'new secret', id, name FROM barbican.secrets WHERE NOT deleted AND id NOT IN (SELECT id FROM secrets);

-- Barbican gives a project an ID of its own at its first request, so the two databases can have different ones. The current row
-- is then copied under another external ID, and its rows are moved to the backup's.
CREATE TEMPORARY TABLE renumbered
SELECT live.id AS live_id, restored.id AS restored_id FROM projects AS restored JOIN barbican.projects AS live USING (external_id)
WHERE live.id <> restored.id;
INSERT IGNORE projects (id, created_at, updated_at, deleted, status) SELECT live_id, NOW(), NOW(), FALSE, 'ACTIVE' FROM renumbered;

CALL copy('projects', 'TRUE');
CALL copy('kek_data', 'TRUE');
CALL copy('secrets', 'NOT deleted');
CALL copy('encrypted_data', 'NOT deleted');
CALL copy('secret_store_metadata', 'NOT deleted');
CALL copy('secret_user_metadata', 'NOT deleted');
CALL copy('secret_consumer_metadata', 'NOT deleted');
CALL copy('containers', 'NOT deleted');
CALL copy('container_secret', 'NOT deleted');
CALL copy('container_consumer_metadata', 'NOT deleted');

CALL keep('owner of a secret', 'secrets', 'id', 'restored.name', 'project_id');

UPDATE kek_data JOIN renumbered ON project_id = live_id SET project_id = restored_id;
UPDATE secrets JOIN renumbered ON project_id = live_id SET project_id = restored_id;
UPDATE secret_consumer_metadata JOIN renumbered ON project_id = live_id SET project_id = restored_id;
UPDATE containers JOIN renumbered ON project_id = live_id SET project_id = restored_id;
UPDATE container_consumer_metadata JOIN renumbered ON project_id = live_id SET project_id = restored_id;
DELETE FROM projects WHERE id IN (SELECT live_id FROM renumbered);

-- ACLs. Those of what was deleted since stay as in the backup, because they may also deny the project's access.
SET @secret = 'secret_id IN (SELECT id FROM barbican.secrets WHERE NOT deleted)';
CALL withhold('access to a secret', 'secret_acl_users', 'acl_id, user_id, deleted',
  '(SELECT name FROM secrets JOIN secret_acls ON secret_id = secrets.id WHERE secret_acls.id = acl_id)',
  'user_id, (SELECT secret_id FROM secret_acls WHERE secret_acls.id = acl_id)', 'NOT deleted');
DELETE secret_acl_users FROM secret_acl_users JOIN secret_acls ON secret_acls.id = acl_id
JOIN barbican.secrets AS live ON live.id = secret_id WHERE NOT live.deleted;
CALL mirror('secret_acls', @secret);
CALL copy('secret_acl_users', 'NOT deleted');

SET @container = 'container_id IN (SELECT id FROM barbican.containers WHERE NOT deleted)';
CALL withhold('access to a container', 'container_acl_users', 'acl_id, user_id, deleted',
  '(SELECT name FROM containers JOIN container_acls ON container_id = containers.id WHERE container_acls.id = acl_id)',
  'user_id, (SELECT container_id FROM container_acls WHERE container_acls.id = acl_id)', 'NOT deleted');
DELETE container_acl_users FROM container_acl_users JOIN container_acls ON container_acls.id = acl_id
JOIN barbican.containers AS live ON live.id = container_id WHERE NOT live.deleted;
CALL mirror('container_acls', @container);
CALL copy('container_acl_users', 'NOT deleted');

CALL report('revived', 'secret', 'secrets', 'id, deleted', 'id', 'name', 'NOT deleted');
