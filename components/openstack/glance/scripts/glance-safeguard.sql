-- Tables: images image_members

CALL keep('owner or visibility of an image', 'images', 'id', 'restored.name', 'owner, visibility');
CALL keep('protection of an image', 'images', 'id', 'restored.name', 'protected');

-- An administrator deactivates an image so that nobody can download or boot it.
INSERT findings (outcome, kind, id, name)
SELECT 'kept', 'deactivation of an image', id, restored.name FROM images AS restored JOIN glance.images AS live USING (id)
WHERE (restored.status, live.status) = ('active', 'deactivated');
UPDATE images SET status = 'deactivated' WHERE id IN (SELECT id FROM findings WHERE kind = 'deactivation of an image');

CALL withhold('image member', 'image_members', 'image_id, member, deleted', '(SELECT name FROM images WHERE images.id = image_id)',
  'image_id, member, (SELECT owner FROM images WHERE images.id = image_id)', 'NOT deleted');
CALL mirror('image_members', 'image_id IN (SELECT id FROM glance.images)');

INSERT findings (outcome, kind, id, name)
SELECT 'revived', 'image, without its contents', id, restored.name
FROM images AS restored JOIN glance.images AS live USING (id) WHERE live.deleted AND NOT restored.deleted;

CALL freeze('public or community image', 'images', 'id', 'name', 'owner', 'visibility = "private"',
  'NOT deleted AND visibility IN ("public", "community")');
