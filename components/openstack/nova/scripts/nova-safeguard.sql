-- A reboot would start a second copy of an instance that has moved since the backup, on the same disks.
UPDATE instances AS restored JOIN nova.instances AS live USING (uuid)
SET restored.locked = TRUE, restored.locked_by = 'admin'
WHERE restored.deleted = 0 AND live.deleted = 0 AND live.host IS NOT NULL AND NOT restored.host <=> live.host;
