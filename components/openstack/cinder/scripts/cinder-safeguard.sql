-- Cinder recounts such a project's usage at its next reservation.
UPDATE quota_usages SET until_refresh = 1
WHERE project_id IN (
  SELECT restored.project_id FROM volumes AS restored JOIN cinder.volumes AS live USING (id, deleted) WHERE live.size > restored.size
);

-- Cinder checks a new size against this one only, so extending a volume that has grown since could truncate it.
UPDATE volumes AS restored JOIN cinder.volumes AS live USING (id, deleted)
SET restored.size = live.size
WHERE live.size > restored.size;

-- At startup, cinder-volume would resume a deletion that has failed, although the volume may be in use again.
UPDATE volumes AS restored JOIN cinder.volumes AS live USING (id, deleted)
SET restored.status = 'available'
WHERE restored.status = 'deleting' AND live.status <> 'deleting';
