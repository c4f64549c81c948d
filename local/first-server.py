"""Makes what a first server needs, where the cloud has it not: an image, a network outside, a security group that lets pings in.

Usage: first-server.py DISK PHYSICAL_NETWORK SUBNET ADDRESS    (of the cloud that OS_CLOUD names)

Prints the commands that start a server and reach it at that address of the subnet; nothing once that is taken.
"""

import sys

import openstack
from openstack.exceptions import ConflictException


def make_image(cloud: openstack.connection.Connection, disk: str) -> None:
    if cloud.image.find_image("tiny"):
        return
    kind = {"disk_format": "raw", "container_format": "bare", "visibility": "public"}
    cloud.create_image("tiny", filename=disk, wait=True, **kind)


def network_of(cloud: openstack.connection.Connection, physical_network: str, cidr: str) -> str | None:
    """Name of the network that has this subnet; None where another network took the place for it."""
    subnet = next(cloud.network.subnets(cidr=cidr), None)
    if subnet:
        return cloud.network.get_network(subnet.network_id).name
    provider = {"provider_network_type": "flat", "provider_physical_network": physical_network}
    try:
        network = cloud.network.create_network(
            name="external", is_router_external=True, is_shared=True, **provider
        )
    except ConflictException:
        return None
    cloud.network.create_subnet(name="external", network_id=network.id, ip_version=4, cidr=cidr)
    return network.name


def make_group(cloud: openstack.connection.Connection) -> None:
    own = {"name": "pings", "project_id": cloud.current_project_id}
    if next(cloud.network.security_groups(**own), None):
        return
    group = cloud.network.create_security_group(description="Allows ICMP and SSH", **own)
    rule = {"security_group_id": group.id, "direction": "ingress", "ether_type": "IPv4"}
    cloud.network.create_security_group_rule(protocol="icmp", **rule)
    cloud.network.create_security_group_rule(protocol="tcp", port_range_min=22, port_range_max=22, **rule)


def main(disk: str, physical_network: str, cidr: str, address: str) -> None:
    cloud = openstack.connect()
    make_image(cloud, disk)
    network = network_of(cloud, physical_network, cidr)
    if network is None or next(cloud.network.ports(fixed_ips=f"ip_address={address}"), None):
        return
    make_group(cloud)
    where = f"--nic net-id={network},v4-fixed-ip={address} --security-group pings"
    print(f"openstack server create --image tiny --flavor m1.tiny {where} --wait first")
    # The server is still starting, and a single ping would give up.
    print(f"until ping -c 1 {address}; do sleep 1; done")
    print("openstack console log show first")


if __name__ == "__main__":
    main(*sys.argv[1:])
