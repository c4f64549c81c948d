-- Tables: revoked_token

-- Sessions that were logged out since.
CALL copy('revoked_token', 'uuid NOT IN (SELECT uuid FROM revoked_token)');
