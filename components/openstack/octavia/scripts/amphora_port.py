"""Connects the node to the amphorae's management network, by the port that has the pod's name, and writes the options with ids.

The port's security group lets nothing in but heartbeats. An interface that stays when the pod goes to another node carries
nothing: OVN binds a port where Neutron says.

Usage: amphora_port.py CONFIGURATION REGION SECURITY_GROUP OPTIONS_FILE    POD and NODE_NAME in the environment
"""

import os
import pathlib
import sys

import own_cloud
import pyroute2
from ovsdbapp.backend.ovs_idl import connection
from ovsdbapp.schema.open_vswitch import impl_idl

# As Octavia's guides call it.
INTERFACE = "o-hm0"


def plug(port_id: str, mac: str, mtu: int) -> None:
    database = connection.OvsdbIdl.from_server("unix:/run/openvswitch/db.sock", "Open_vSwitch")
    switch = impl_idl.OvsdbIdl(connection.Connection(database, timeout=60))
    columns = {"type": "internal", "mac": mac, "mtu_request": mtu, "external_ids": {"iface-id": port_id}}
    with switch.transaction(check_error=True) as transaction:
        transaction.add(switch.add_port("br-int", INTERFACE, may_exist=True))
        transaction.add(switch.db_set("Interface", INTERFACE, *columns.items()))


def set_address(address: str, prefix: int) -> None:
    with pyroute2.IPRoute() as ip:
        [index] = ip.link_lookup(ifname=INTERFACE)
        # Another controller may have been on this node.
        ip.flush_addr(index=index)
        ip.addr("add", index=index, address=address, prefixlen=prefix)
        ip.link("set", index=index, state="up")


def main(configuration: str, region: str, security_group: str, options_file: str) -> None:
    cloud = own_cloud.connect(configuration, region)
    own = {"project_id": cloud.current_project_id, "ignore_missing": False}
    port = cloud.network.find_port(os.environ["POD"], **own)
    cloud.network.update_port(port, binding_host_id=os.environ["NODE_NAME"])
    plug(port.id, port.mac_address, cloud.network.get_network(port.network_id).mtu)
    [fixed] = port.fixed_ips
    _, prefix = cloud.network.get_subnet(fixed["subnet_id"]).cidr.split("/")
    set_address(fixed["ip_address"], int(prefix))
    pathlib.Path(options_file).write_text(
        "[controller_worker]\n"
        f"amp_boot_network_list = {port.network_id}\n"
        f"amp_secgroup_list = {cloud.network.find_security_group(security_group, **own).id}\n"
        # Else any project's image with the tag would do.
        f"amp_image_owner_id = {cloud.current_project_id}\n"
        "[health_manager]\n"
        f"bind_ip = {fixed['ip_address']}\n"
    )
    print(f"{INTERFACE} has {fixed['ip_address']}")


if __name__ == "__main__":
    main(*sys.argv[1:])
