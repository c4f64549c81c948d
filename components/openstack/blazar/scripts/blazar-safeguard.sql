-- Blazar would end a lease that has been extended since the backup, and delete its instances.
UPDATE events AS restored JOIN blazar.events AS live USING (id)
SET restored.time = live.time
WHERE restored.event_type IN ('before_end_lease', 'end_lease') AND live.time > restored.time;

UPDATE leases AS restored JOIN blazar.leases AS live USING (id)
SET restored.end_date = live.end_date
WHERE live.end_date > restored.end_date;
