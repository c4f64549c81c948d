-- Tables: archive_policy

-- metricd would delete the measures that a retention extended since the backup has kept.
UPDATE archive_policy AS restored JOIN gnocchi.archive_policy AS live USING (name)
SET restored.definition = live.definition;
