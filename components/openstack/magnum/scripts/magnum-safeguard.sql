-- Tables: cluster_template

CALL keep('visibility of a cluster template', 'cluster_template', 'uuid', 'restored.name', 'public');
CALL freeze('public cluster template', 'cluster_template', 'uuid', 'name', 'project_id', 'public = FALSE', 'TRUE');
