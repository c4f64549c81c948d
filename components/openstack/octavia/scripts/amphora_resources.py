"""Makes what amphorae need in the services' project: room, a management network with ports for controllers, flavor and image.

Usage: amphora_resources.py CONFIGURATION REGION RESOURCES DISK    RESOURCES: as JSON, see octavia/amphora.ts
"""

import contextlib
import hashlib
import json
import pathlib
import sys
import typing

import openstack.exceptions
from own_cloud import Cloud, connect, ensure, refuse_change

AGENT_PORT = 9443
HEARTBEAT_PORT = 5555
UNLIMITED = -1


def lift_quotas(cloud: Cloud) -> None:
    """The amphorae of all projects are here; Octavia has quotas of its own for each."""
    project = cloud.current_project_id
    servers = dict.fromkeys(["instances", "cores", "ram", "server_groups"], UNLIMITED)
    cloud.compute.put(f"/os-quota-sets/{project}", json={"quota_set": servers}, raise_exc=True)
    cloud.network.update_quota(project, **dict.fromkeys(["ports", "security_groups", "security_group_rules"], UNLIMITED))


def allow(cloud: Cloud, source: typing.Any, target: typing.Any, protocol: str, port: int) -> None:
    with contextlib.suppress(openstack.exceptions.ConflictException):
        cloud.network.create_security_group_rule(
            security_group_id=target.id,
            remote_group_id=source.id,
            direction="ingress",
            protocol=protocol,
            port_range_min=port,
            port_range_max=port,
        )


def ensure_network(cloud: Cloud, name: str, cidr: str, pool: dict[str, str], addresses: list[str]) -> None:
    network = ensure(cloud, "network", name)
    subnet = ensure(
        cloud, "subnet", name, network_id=network.id, ip_version=4, cidr=cidr, gateway_ip=None, allocation_pools=[pool]
    )
    refuse_change(subnet, cidr=cidr)
    amphorae = ensure(cloud, "security_group", name)
    controllers = ensure(cloud, "security_group", f"{name}-controller")
    allow(cloud, controllers, amphorae, "tcp", AGENT_PORT)
    allow(cloud, amphorae, controllers, "udp", HEARTBEAT_PORT)
    for number, address in enumerate(addresses):
        ensure(
            cloud,
            "port",
            f"octavia-controller-{number}",
            network_id=network.id,
            fixed_ips=[{"ip_address": address}],
            security_group_ids=[controllers.id],
            device_owner="Octavia:health-mgr",
        )


def ensure_flavor(cloud: Cloud, flavor: dict[str, typing.Any]) -> None:
    """Private, and so for administrators alone, of whom Octavia's user is one."""
    with contextlib.suppress(openstack.exceptions.ConflictException):
        cloud.compute.create_flavor(name=flavor["id"], is_public=False, **flavor)


def ensure_image(cloud: Cloud, tag: str, disk: pathlib.Path) -> None:
    """Gives the tag to the image of this disk. Images of earlier ones stay, for the amphorae that run them."""
    digest = hashlib.sha256()
    with disk.open("rb") as file:
        while block := file.read(1 << 20):
            digest.update(block)
    name = f"{tag}-{digest.hexdigest()[:12]}"
    own = {"owner": cloud.current_project_id, "status": "active"}
    image = next(cloud.image.images(name=name, **own), None) or cloud.image.create_image(
        name, filename=str(disk), disk_format="qcow2", container_format="bare", allow_duplicates=True, visibility="private"
    )
    cloud.image.add_tag(image, tag)
    for other in list(cloud.image.images(tag=tag, **own)):
        if other.id != image.id:
            cloud.image.remove_tag(other, tag)
    print(f"new amphorae run {name}", flush=True)


def main(configuration: str, region: str, file: str, disk: str) -> None:
    cloud = connect(configuration, region)
    wanted = json.loads(pathlib.Path(file).read_text())
    # On the first run only: an operator may have set quotas since.
    if not cloud.network.find_network(wanted["name"], project_id=cloud.current_project_id):
        lift_quotas(cloud)
    ensure_network(cloud, wanted["name"], wanted["subnet"], wanted["pool"], wanted["controllers"])
    ensure_flavor(cloud, wanted["flavor"])
    ensure_image(cloud, wanted["name"], pathlib.Path(disk))


if __name__ == "__main__":
    main(*sys.argv[1:])
