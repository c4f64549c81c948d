-- Tables: leases events reservations computehost_allocations

-- Blazar would start or end a lease that has been postponed or extended since the backup. Both delete instances.
UPDATE events AS restored JOIN blazar.events AS live USING (id)
SET restored.time = live.time
WHERE live.time > restored.time;

UPDATE leases AS restored JOIN blazar.leases AS live USING (id)
SET restored.start_date = GREATEST(restored.start_date, live.start_date), restored.end_date = GREATEST(restored.end_date, live.end_date);

-- A lease that has ended stays ended. Ending it again would delete the instances on its hosts, which may be another project's by now.
CREATE TEMPORARY TABLE ended SELECT id, restored.name FROM leases AS restored JOIN blazar.leases AS live USING (id)
WHERE live.status = 'TERMINATED' AND restored.status <> 'TERMINATED';
INSERT findings (outcome, kind, id, name) SELECT 'kept', 'end of a lease', id, name FROM ended;
UPDATE leases SET status = 'TERMINATED' WHERE id IN (SELECT id FROM ended);
UPDATE events SET status = 'DONE' WHERE lease_id IN (SELECT id FROM ended);
UPDATE reservations SET status = 'deleted' WHERE lease_id IN (SELECT id FROM ended);
DELETE FROM computehost_allocations WHERE reservation_id IN (SELECT reservations.id FROM reservations JOIN ended ON ended.id = lease_id);

-- One that was deleted since neither starts nor ends, and deleting it releases nothing.
SET @lease = '(SELECT name FROM leases WHERE leases.id = lease_id)';
SET @owners = 'lease_id, (SELECT project_id FROM leases WHERE leases.id = lease_id)';
CALL freeze('event of a lease', 'events', 'id', @lease, @owners, 'time = "9999-01-01"', 'status = "UNDONE"');
CALL freeze('reservation of a lease', 'reservations', 'id', @lease, @owners, 'status = "deleted"', 'TRUE');
