"""Provider networks and their subnets."""

import ipaddress

from cloud_apis import Cloud, Json
from declared_kind import MARK, Kind, Plan, Refused, differences

SEGMENT = ("provider:physical_network", "provider:network_type", "provider:segmentation_id")

# Ports that Neutron creates for itself.
INTERNAL_OWNERS = ("network:dhcp", "network:distributed")


def has_ports(cloud: Cloud, **filters: str) -> bool:
    """Includes floating IPs: Neutron would delete the unassociated ones with their network."""
    ports = cloud.network.list("/ports", "ports", fields=["id", "device_owner"], **filters)
    return any(port["device_owner"] not in INTERNAL_OWNERS for port in ports)


def canonical(address: str) -> str:
    return str(ipaddress.ip_address(address))


def sorted_pools(pools: list[Json]) -> list[Json]:
    return sorted(({end: canonical(pool[end]) for end in ("start", "end")} for pool in pools), key=str)


class NeutronKind(Kind):
    def listed(self, **filters: str) -> list[Json]:
        found = self.cloud.network.list(f"/{self.noun}s", f"{self.noun}s", **filters)
        # Users can copy the description, but cannot create resources in the project admin.
        return [one | {"managed": one["description"] == MARK and one["project_id"] == self.cloud.project_id} for one in found]

    def create(self, wanted: Json) -> None:
        self.cloud.network.create(f"/{self.noun}s", self.noun, wanted | {"description": MARK})

    def update(self, found: Json, wanted: Json) -> None:
        self.cloud.network.put(f"/{self.noun}s/{found['id']}", {self.noun: differences(found, wanted)})

    def delete(self, found: Json) -> None:
        self.cloud.network.delete(f"/{self.noun}s/{found['id']}")


class Networks(NeutronKind):
    noun = "network"
    immutable = SEGMENT

    def compare(self, declared: dict[str, Json]) -> None:
        super().compare(declared)
        for name, fields in declared.items():
            Subnets(self.cloud, self.plan, name, self.by_name.get(name.lower())).compare(fields["subnets"])

    def existing(self) -> list[Json]:
        return self.listed(project_id=self.cloud.project_id)

    def wanted(self, declared: Json) -> Json:
        segment = (declared["physicalNetwork"], "vlan" if "vlan" in declared else "flat", declared.get("vlan"))
        return dict(zip(SEGMENT, segment)) | {"router:external": declared["external"], "shared": declared["shared"]}

    def validate(self, found: Json | None, wanted: Json) -> None:
        for other in self.kept:
            if other is not found and all(other.get(key) == wanted[key] for key in SEGMENT):
                raise Refused(f"the network {other['name']} has its physical network and VLAN; fix: use that name, or delete it")
        if found and found["router:external"] and not wanted["router:external"] and self.in_use(found):
            raise Refused("is in use as an external network; fix: set external: true")

    def create(self, wanted: Json) -> None:
        super().create({key: value for key, value in wanted.items() if value is not None})

    def in_use(self, found: Json) -> bool:
        subnets = Subnets(self.cloud, self.plan, found["name"], found).existing()
        return not all(subnet["managed"] for subnet in subnets) or has_ports(self.cloud, network_id=found["id"])


class Subnets(NeutronKind):
    noun = "subnet"
    immutable = ("cidr", "ip_version")

    def __init__(self, cloud: Cloud, plan: Plan, network_name: str, network: Json | None) -> None:
        """`network` is None if an earlier step creates it."""
        super().__init__(cloud, plan)
        self.network_name = network_name
        self.network = network

    def existing(self) -> list[Json]:
        subnets = self.listed(network_id=self.network["id"]) if self.network else []
        return [subnet | {"allocation_pools": sorted_pools(subnet["allocation_pools"])} for subnet in subnets]

    def wanted(self, declared: Json) -> Json:
        cidr = ipaddress.ip_network(declared["cidr"])
        gateway = declared.get("gateway") or str(cidr[1])
        fields = {
            "cidr": str(cidr),
            "ip_version": cidr.version,
            "gateway_ip": None if gateway == "none" else canonical(gateway),
            "enable_dhcp": declared["dhcp"],
            "dns_nameservers": [canonical(address) for address in declared["dnsServers"]],
        }
        if "allocationPools" in declared:
            fields["allocation_pools"] = sorted_pools(declared["allocationPools"])
        return fields

    def validate(self, found: Json | None, wanted: Json) -> None:
        for other in self.kept:
            if other is not found and ipaddress.ip_network(other["cidr"]).overlaps(ipaddress.ip_network(wanted["cidr"])):
                raise Refused(f"overlaps the subnet {other['name']}; fix: use that name, or another CIDR")

    def create(self, wanted: Json) -> None:
        query = {"name": self.network_name, "description": MARK, "project_id": self.cloud.project_id}
        network = self.network or self.cloud.network.get("/networks", **query)["networks"][0]
        super().create(wanted | {"network_id": network["id"]})

    def in_use(self, found: Json) -> bool:
        return has_ports(self.cloud, fixed_ips=f"subnet_id={found['id']}")
