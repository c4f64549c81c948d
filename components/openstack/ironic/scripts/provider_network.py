"""Makes a network of Neutron for one that exists outside the cloud, and keeps its subnet as the settings have it.

Usage: provider_network.py CONFIGURATION REGION NAME NETWORK SECRET    NETWORK: a file of JSON, see ironic/settings.ts
                                                                       SECRET: gets the network's id
"""

import json
import pathlib
import sys

import keys
from own_cloud import connect, ensure, refuse_change


def main(configuration: str, region: str, name: str, file: str, secret: str) -> None:
    cloud = connect(configuration, region)
    wanted = json.loads(pathlib.Path(file).read_text())
    provider = {"provider_physical_network": wanted["physicalNetwork"], "provider_network_type": "flat"}
    if "vlan" in wanted:
        provider |= {"provider_network_type": "vlan", "provider_segmentation_id": wanted["vlan"]}
    network = ensure(cloud, "network", name, is_shared=True, **provider)
    refuse_change(network, **provider)
    addresses = {
        "gateway_ip": wanted["gateway"],
        "allocation_pools": [wanted["pool"]],
        "dns_nameservers": wanted["nameServers"],
    }
    subnet = ensure(cloud, "subnet", name, network_id=network.id, ip_version=4, cidr=wanted["subnet"], **addresses)
    refuse_change(subnet, cidr=wanted["subnet"])
    cloud.network.update_subnet(subnet, **addresses)
    found, _ = keys.read(secret)
    keys.call(secret, keys.patch_of(found, {"id": network.id.encode()}))


if __name__ == "__main__":
    main(*sys.argv[1:])
