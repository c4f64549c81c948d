"""Host aggregates and availability zones."""

import time

from cloud_apis import ApiError, Json
from declared_kind import INCOMPLETE, MARK, Kind, Refused, has_instances, strings

# Seconds for a new nova-compute to register, and for the scheduler, which maps new hosts once a minute.
REGISTRATION_SECONDS = 30
MAPPING_SECONDS = 150


class Aggregates(Kind):
    noun = "aggregate"

    def compare(self, declared: dict[str, Json]) -> None:
        self.deadline = time.monotonic() + REGISTRATION_SECONDS
        self.additions: list[tuple[Json, str]] = []
        steps = len(self.plan.steps)
        super().compare(declared)
        # Last, because a host must leave one availability zone before it can join another.
        if len(self.plan.steps) > steps:
            self.plan.add("add hosts to aggregates", self.add_hosts)

    def existing(self) -> list[Json]:
        aggregates = self.cloud.compute.get("/os-aggregates")["aggregates"]
        for found in aggregates:
            found["managed"] = found["metadata"].pop(MARK, None) is not None or found["name"] == INCOMPLETE
            found["metadata"].pop("availability_zone", None)
            found["hosts"] = set(found["hosts"])
        return aggregates

    def wanted(self, declared: Json) -> Json:
        fields = {"availability_zone": declared.get("availabilityZone"), "metadata": strings(declared["metadata"])}
        return fields | ({"hosts": set(declared["hosts"])} if "hosts" in declared else {})

    def validate(self, found: Json | None, wanted: Json) -> None:
        if found and found["availability_zone"] and not wanted["availability_zone"]:
            raise Refused("Nova cannot unset its availability zone; fix: keep the zone, or choose another name")
        before = dict.fromkeys(found["hosts"], found["availability_zone"]) if found else {}
        after = dict.fromkeys(wanted.get("hosts", before), wanted["availability_zone"])
        while unknown := after.keys() - (zones := self.zones_by_host()).keys():
            if time.monotonic() > self.deadline:
                raise Refused(f"Nova has no compute host {min(unknown)}; fix: use a name from `openstack compute service list`")
            time.sleep(5)
        for host in sorted(before | after):
            # Another aggregate may already have put the host into that zone.
            if after.get(host) not in (before.get(host), zones.get(host)) and has_instances(self.cloud, host=host):
                raise Refused(f"{host} has instances, so its availability zone cannot change; fix: migrate them first")

    def zones_by_host(self) -> dict[str, str]:
        return {one["host"]: one["zone"] for one in self.cloud.compute.get("/os-services", binary="nova-compute")["services"]}

    def act(self, aggregate: Json, action: str, **body: object) -> None:
        self.cloud.compute.post(f"/os-aggregates/{aggregate['id']}/action", {action: body})

    def create(self, wanted: Json) -> None:
        created = self.cloud.compute.create("/os-aggregates", "aggregate", {"name": INCOMPLETE})
        self.update(created | {"hosts": set(), "metadata": {}}, wanted)

    def update(self, found: Json, wanted: Json) -> None:
        hosts = wanted.get("hosts", found["hosts"])
        for host in found["hosts"] - hosts:
            self.act(found, "remove_host", host=host)
        # None deletes a key.
        metadata = dict.fromkeys(found["metadata"]) | wanted["metadata"] | {MARK: "true"}
        if found["availability_zone"] != wanted["availability_zone"]:
            metadata["availability_zone"] = wanted["availability_zone"]
        self.act(found, "set_metadata", metadata=metadata)
        if found["name"] != wanted["name"]:
            self.cloud.compute.put(f"/os-aggregates/{found['id']}", {"aggregate": {"name": wanted["name"]}})
        self.additions += [(found, host) for host in hosts - found["hosts"]]

    def add_hosts(self) -> None:
        deadline = time.monotonic() + MAPPING_SECONDS
        while self.additions:
            aggregate, host = self.additions[-1]
            try:
                self.act(aggregate, "add_host", host=host)
                self.additions.pop()
            except ApiError as error:
                if error.status != 404 or time.monotonic() > deadline:
                    raise
                time.sleep(5)

    def delete(self, found: Json) -> None:
        for host in found["hosts"]:
            self.act(found, "remove_host", host=host)
        self.cloud.compute.delete(f"/os-aggregates/{found['id']}")

    def in_use(self, found: Json) -> bool:
        return any(has_instances(self.cloud, host=host) for host in found["hosts"])
