-- Tables: networks networkrbacs securitygroups securitygrouprbacs address_groups addressgrouprbacs address_scopes addressscoperbacs
-- Tables: subnetpools subnetpoolrbacs qos_policies qospolicyrbacs
-- Tables: securitygrouprules securitygroupportbindings portsecuritybindings address_associations floatingips ports

DELIMITER //
-- Sharing is an RBAC policy, in one table for each kind of object.
CREATE PROCEDURE keep_sharing(kind TEXT, policies TEXT, objects TEXT)
BEGIN
  CALL withhold(CONCAT('sharing of ', kind), policies, 'object_id, target_project, action',
    CONCAT('(SELECT name FROM ', objects, ' WHERE id = object_id)'), 'object_id, project_id, target_project', 'TRUE');
  CALL copy(policies, 'TRUE');
END //
DELIMITER ;

CALL keep_sharing('a network', 'networkrbacs', 'networks');
CALL keep_sharing('a security group', 'securitygrouprbacs', 'securitygroups');
CALL keep_sharing('an address group', 'addressgrouprbacs', 'address_groups');
CALL keep_sharing('an address scope', 'addressscoperbacs', 'address_scopes');
CALL keep_sharing('a subnet pool', 'subnetpoolrbacs', 'subnetpools');
CALL keep_sharing('a QoS policy', 'qospolicyrbacs', 'qos_policies');

-- These are restored, because withholding them could cut off what the restore is meant to bring back.
CALL report('reopened', 'security group rule', 'securitygrouprules',
  'security_group_id, direction, ethertype, protocol, port_range_min, port_range_max, remote_ip_prefix, remote_group_id, remote_address_group_id',
  'id', 'CONCAT(
    (SELECT name FROM securitygroups WHERE securitygroups.id = security_group_id), ": ",
    CONCAT_WS(" ", direction, ethertype, IFNULL(protocol, "any"), CONCAT(port_range_min, "-", port_range_max),
      COALESCE(remote_ip_prefix, remote_group_id, remote_address_group_id, "anywhere")))',
  'TRUE');
CALL report('reopened', 'address in an address group', 'address_associations', 'address_group_id, address',
  'CONCAT(address_group_id, ":", address)', 'NULL', 'TRUE');

SET @port_exists = 'port_id IN (SELECT id FROM neutron.ports)';
CALL report('reopened', 'security group of a port', 'securitygroupportbindings', 'port_id, security_group_id',
  'CONCAT(port_id, ":", security_group_id)', '(SELECT name FROM securitygroups WHERE id = security_group_id)', @port_exists);
CALL report('reopened', 'port without port security', 'portsecuritybindings', 'port_id, port_security_enabled', 'port_id', 'NULL',
  CONCAT('NOT port_security_enabled AND ', @port_exists));
CALL report('reopened', 'port that is disabled now', 'ports', 'id, admin_state_up', 'id', 'name',
  'admin_state_up AND id IN (SELECT id FROM neutron.ports)');
CALL report('reopened', 'floating IP', 'floatingips', 'id, fixed_port_id', 'id', 'floating_ip_address',
  'fixed_port_id IN (SELECT id FROM neutron.ports)');
