-- Blazar would start or end a lease that has been postponed or extended since the backup. Both delete instances.
UPDATE events AS restored JOIN blazar.events AS live USING (id)
SET restored.time = live.time
WHERE live.time > restored.time;

UPDATE leases AS restored JOIN blazar.leases AS live USING (id)
SET restored.start_date = GREATEST(restored.start_date, live.start_date), restored.end_date = GREATEST(restored.end_date, live.end_date);
