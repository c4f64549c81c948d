-- Tables: amphora_health

-- The health manager would fail over every amphora whose next heartbeat arrives after its next check.
UPDATE amphora_health SET last_update = UTC_TIMESTAMP();
