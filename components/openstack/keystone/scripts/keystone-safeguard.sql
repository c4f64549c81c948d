-- Tables: user local_user password user_option credential project revocation_event application_credential trust
-- Tables: assignment system_assignment user_group_membership group role implied_role identity_provider federation_protocol mapping
-- Tables: expiring_user_group_membership access_token

CREATE TEMPORARY TABLE names (PRIMARY KEY (id))
SELECT user_id AS id, name FROM local_user
UNION SELECT id, name FROM project UNION SELECT id, name FROM `group` UNION SELECT id, name FROM role;

-- The cloud's own accounts are never frozen: the services could not start, and the stack declares them.
CREATE TEMPORARY TABLE own_users (PRIMARY KEY (id))
SELECT user_id AS id FROM local_user JOIN project AS domain ON domain.id = local_user.domain_id
WHERE domain.name = 'service'
  OR (domain.id, local_user.name) = ('default', 'admin')
  OR (domain.name, local_user.name) IN (('heat', 'heat_domain_admin'), ('magnum', 'magnum_domain_admin'));

CREATE TEMPORARY TABLE current_users (PRIMARY KEY (id)) SELECT id FROM user JOIN keystone.user USING (id);
SET @current = 'user_id IN (SELECT id FROM current_users)';
SET @name_of = '(SELECT name FROM names WHERE names.id = %)';

-- Passwords, with their history and expiry.
INSERT IGNORE findings (outcome, kind, id, name)
SELECT 'kept', 'password', user_id, restored.name
FROM local_user AS restored JOIN keystone.local_user AS live USING (user_id)
JOIN keystone.password AS live_password ON live_password.local_user_id = live.id
WHERE NOT EXISTS (
  SELECT * FROM password WHERE local_user_id = restored.id AND BINARY password_hash <=> BINARY live_password.password_hash
);
DELETE password FROM password JOIN local_user ON local_user.id = local_user_id JOIN current_users ON current_users.id = user_id;
INSERT password (local_user_id, password_hash, self_service, created_at, created_at_int, expires_at, expires_at_int)
SELECT restored.id, password_hash, self_service, created_at, created_at_int, expires_at, expires_at_int
FROM local_user AS restored JOIN keystone.local_user AS live USING (user_id)
JOIN keystone.password AS live_password ON live_password.local_user_id = live.id
ORDER BY live_password.id;
CALL keep(NULL, 'local_user', 'user_id', NULL, 'failed_auth_count, failed_auth_at');

-- Disabled flags. Domains are rows of `project`.
CALL keep('enabled flag of a user', 'user', 'id', REPLACE(@name_of, '%', 'restored.id'), 'enabled');
CALL keep(NULL, 'user', 'id', NULL, 'last_active_at');
CALL keep('enabled flag of a project or domain', 'project', 'id', 'restored.name', 'enabled');

-- MFA rules are options of a user, and TOTP secrets are credentials. A credential is encrypted anew by each key rotation.
INSERT IGNORE findings (outcome, kind, id, name)
SELECT 'kept', 'MFA setting or other option of a user', user_id, name FROM (
  SELECT user_id, option_id, BINARY option_value AS value FROM user_option
  UNION ALL SELECT user_id, option_id, BINARY option_value FROM keystone.user_option
  UNION ALL SELECT user_id, 'totp', BINARY id FROM credential WHERE type = 'totp'
  UNION ALL SELECT user_id, 'totp', BINARY id FROM keystone.credential WHERE type = 'totp'
) AS settings JOIN current_users ON current_users.id = user_id LEFT JOIN names USING (id)
GROUP BY user_id, option_id, value HAVING COUNT(*) = 1;
CALL mirror('user_option', @current);
CALL mirror('credential', CONCAT('type = "totp" AND ', @current));
CALL keep(NULL, 'credential', 'id', NULL, 'type, project_id, encrypted_blob, key_hash');
-- The ID alone has no index.
CALL keep(NULL, 'application_credential', 'user_id, name, id', NULL, 'expires_at');
CALL keep(NULL, 'trust', 'id', NULL, 'remaining_uses');

-- Federation.
CALL keep('enabled flag of an identity provider', 'identity_provider', 'id', 'NULL', 'enabled');
CALL keep('mapping', 'mapping', 'id', 'NULL', 'rules');
CALL freeze('identity provider', 'identity_provider', 'id', 'NULL', 'NULL', 'enabled = FALSE', 'EXISTS (SELECT * FROM current_users)');
CALL withhold('federation protocol', 'federation_protocol', 'idp_id, id', 'NULL', 'idp_id', 'EXISTS (SELECT * FROM current_users)');
-- The next login renews them.
CALL mirror('expiring_user_group_membership', 'TRUE');

-- Revoked tokens. The IDs of two databases can collide, so the events get new ones.
INSERT IGNORE findings (outcome, kind, id, name)
SELECT 'kept', 'token revocation', id, COALESCE(audit_id, audit_chain_id, user_id, project_id) FROM keystone.revocation_event
WHERE (id, revoked_at) NOT IN (SELECT id, revoked_at FROM revocation_event);
INSERT revocation_event (domain_id, project_id, user_id, role_id, trust_id, consumer_id, access_token_id, issued_before, expires_at,
  revoked_at, audit_id, audit_chain_id)
SELECT domain_id, project_id, user_id, role_id, trust_id, consumer_id, access_token_id, issued_before, expires_at,
  revoked_at, audit_id, audit_chain_id
FROM keystone.revocation_event WHERE id IN (SELECT id FROM findings WHERE kind = 'token revocation');

-- What was deleted since, which may have been a mistake or a revocation.
CALL report('revived', 'project or domain', 'project', 'id', 'id', 'name', 'TRUE');
CALL report('revived', 'account of the cloud', 'user', 'id', 'id', REPLACE(@name_of, '%', 'restored.id'),
  'id IN (SELECT id FROM own_users)');

CALL freeze('user', 'user', 'id', REPLACE(@name_of, '%', 'restored.id'), '
  domain_id,
  (SELECT GROUP_CONCAT(DISTINCT target_id SEPARATOR " ") FROM assignment WHERE actor_id = restored.id),
  (SELECT GROUP_CONCAT(DISTINCT target_id SEPARATOR " ") FROM assignment JOIN user_group_membership ON actor_id = group_id
    WHERE user_id = restored.id)',
  'enabled = FALSE', 'id NOT IN (SELECT id FROM own_users)');

CALL withhold('group membership', 'user_group_membership', 'user_id, group_id',
  CONCAT('CONCAT_WS(" in ", ', REPLACE(@name_of, '%', 'user_id'), ', ', REPLACE(@name_of, '%', 'group_id'), ')'),
  'user_id, group_id, (SELECT GROUP_CONCAT(DISTINCT target_id SEPARATOR " ") FROM assignment WHERE actor_id = group_id)', 'TRUE');

SET @assignment = CONCAT('CONCAT(', REPLACE(@name_of, '%', 'role_id'), ', " for ", IFNULL(', REPLACE(@name_of, '%', 'actor_id'),
  ', actor_id), " on ", IFNULL(', REPLACE(@name_of, '%', 'target_id'), ', target_id))');
-- An own account gets back its roles only if it has none left, as after the deletion of its project.
SET @removed = '(actor_id NOT IN (SELECT id FROM own_users) OR actor_id IN (SELECT actor_id FROM keystone.assignment))';
CALL withhold('role assignment', 'assignment', 'actor_id, target_id, role_id, inherited', @assignment, 'actor_id, target_id', @removed);
CALL withhold('role assignment', 'system_assignment', 'actor_id, target_id, role_id, inherited', @assignment, 'actor_id', @removed);

-- The cloud's accounts need the default rules, so these are only withheld where the current ones are known.
CALL withhold('implied role', 'implied_role', 'prior_role_id, implied_role_id',
  CONCAT('CONCAT_WS(" implies ", ', REPLACE(@name_of, '%', 'prior_role_id'), ', ', REPLACE(@name_of, '%', 'implied_role_id'), ')'),
  'prior_role_id, implied_role_id', 'EXISTS (SELECT * FROM current_users)');

-- Keystone counts microseconds since 1970, and takes 0 for no expiry.
CALL freeze('application credential', 'application_credential', 'id', 'name', 'user_id, project_id', 'expires_at = 1', 'TRUE');
-- In place, so that key rotations still reach it. A deleted user's TOTP secret returns with the user.
CALL freeze('credential', 'credential', 'id', 'type', 'user_id, project_id', 'type = "frozen"', 'type <> "totp"');
CALL withhold('OAuth access token', 'access_token', 'id', 'NULL', 'authorizing_user_id, project_id', 'TRUE');
-- Not marked as deleted, because trust_flush would purge it.
CALL withhold('trust', 'trust', 'id, deleted_at', REPLACE(@name_of, '%', 'trustor_user_id'), 'id, trustor_user_id, project_id',
  'deleted_at IS NULL');

-- The tokens of users whose revocations are unknown, and those that may come from a frozen application credential: Keystone checks
-- its expiry only at login.
INSERT revocation_event (user_id, project_id, issued_before, revoked_at)
SELECT id, NULL, UTC_TIMESTAMP(), UTC_TIMESTAMP() FROM user WHERE id NOT IN (SELECT id FROM current_users)
UNION SELECT user_id, project_id, UTC_TIMESTAMP(), UTC_TIMESTAMP()
FROM application_credential JOIN findings USING (id) WHERE outcome = 'frozen';
