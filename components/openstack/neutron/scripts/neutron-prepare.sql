-- Tables: standardattributes

-- OVN ignores updates with a lower revision number than its own. A higher one makes Neutron's maintenance task rewrite the resource.
-- The first statement is all that applies if the current tables are lost.
UPDATE standardattributes SET revision_number = revision_number + 1000
WHERE resource_type IN ('networks', 'subnets', 'ports', 'routers', 'floatingips', 'address_groups');

UPDATE standardattributes AS restored JOIN neutron.standardattributes AS live USING (id, resource_type, created_at)
SET restored.revision_number = IF(
  live.revision_number = restored.revision_number - 1000,
  live.revision_number,
  GREATEST(restored.revision_number, live.revision_number + 1000)
)
WHERE restored.resource_type IN ('networks', 'subnets', 'ports', 'routers', 'floatingips', 'address_groups');
