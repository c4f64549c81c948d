-- Tables: jobs

-- An agent would run these jobs again. A job that restores files would overwrite newer ones.
UPDATE jobs AS restored LEFT JOIN freezer.jobs AS live USING (id)
SET restored.schedule = JSON_SET(
  restored.schedule,
  '$.status', IF(JSON_VALUE(live.schedule, '$.status') = 'completed', 'completed', 'stop'),
  '$.event', ''
)
WHERE live.id IS NULL OR live.deleted OR JSON_VALUE(live.schedule, '$.status') IN ('completed', 'stop');
