-- Tables: cloudkitty_storage_states rated_data_frames

-- Usage that has been rated since stays. Rating it again would use the backup's prices, and bill what was deleted meanwhile.
CREATE TEMPORARY TABLE rated (KEY (tenant_id)) SELECT tenant_id, MAX(`begin`) AS latest FROM rated_data_frames GROUP BY tenant_id;
INSERT rated_data_frames (tenant_id, `begin`, `end`, unit, qty, res_type, rate, `desc`)
SELECT tenant_id, `begin`, `end`, unit, qty, res_type, rate, `desc` FROM cloudkitty.rated_data_frames LEFT JOIN rated USING (tenant_id)
WHERE latest IS NULL OR `begin` > latest;

UPDATE cloudkitty_storage_states AS restored JOIN cloudkitty.cloudkitty_storage_states AS live USING (identifier)
SET restored.last_processed_timestamp = live.last_processed_timestamp
WHERE live.last_processed_timestamp > restored.last_processed_timestamp;
CALL copy('cloudkitty_storage_states', 'identifier NOT IN (SELECT identifier FROM cloudkitty_storage_states)');
