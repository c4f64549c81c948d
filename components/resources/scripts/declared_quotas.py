"""The declared quotas of one project. Its tags record what each has replaced, so that a removal can restore that."""

import re
from typing import NamedTuple

from cloud_apis import Cloud, Json
from declared_kind import differences

# API -> path and key of a project's quotas, and the path of the defaults below it.
APIS = {
    "compute": ("/os-quota-sets", "quota_set", "defaults"),
    "volume": ("/os-quota-sets", "quota_set", "defaults"),
    "network": ("/quotas", "quota", "default"),
}

TAG = re.compile(r"genestack:quota:(compute|volume|network):(\w+):(-?\d+):(-?\d+|default)")


class Record(NamedTuple):
    api: str
    name: str
    applied: str
    # A number that was set through the API, or "default".
    replaced: str

    @property
    def tag(self) -> str:
        return ":".join(["genestack:quota", *self])


class Quotas:
    """The constructor only reads."""

    def __init__(self, cloud: Cloud, project: Json, declared: dict[str, Json]) -> None:
        self.cloud = cloud
        self.project = project
        earlier = [Record(*match.groups()) for match in map(TAG.fullmatch, project["tags"]) if match]
        # A service may have been removed together with its quotas.
        apis = [api for api in APIS if declared.get(api) or self.has_records(api, earlier)]
        self.records: list[Record] = []
        # API -> the limits to set.
        self.changes: dict[str, Json] = {}
        for api in apis:
            self.compare(api, declared.get(api, {}), {record.name: record for record in earlier if record.api == api})

    def has_records(self, api: str, records: list[Record]) -> bool:
        return any(record.api == api for record in records) and self.cloud.has("block-storage" if api == "volume" else api)

    def compare(self, api: str, declared: Json, earlier: dict[str, Record]) -> None:
        path, key, defaults_path = APIS[api]
        current = getattr(self.cloud, api).get(f"{path}/{self.project['id']}")[key]
        defaults = getattr(self.cloud, api).get(f"{path}/{self.project['id']}/{defaults_path}")[key]
        for name, limit in declared.items():
            if name in earlier:
                replaced = earlier[name].replaced
            else:
                # It already has the declared value if it was applied before there were records.
                replaced = "default" if current.get(name) in (defaults.get(name), limit) else str(current[name])
            self.records.append(Record(api, name, str(limit), replaced))
        restored = {
            name: defaults[name] if record.replaced == "default" else int(record.replaced)
            for name, record in earlier.items()
            # Any other value was set through the API since.
            if name not in declared and str(current.get(name)) == record.applied
        }
        if changed := differences(current, restored | declared):
            self.changes[api] = changed

    def tags(self) -> set[str]:
        # Keystone refuses every change of an immutable project.
        if self.project.get("options", {}).get("immutable"):
            return set(self.project["tags"])
        return {tag for tag in self.project["tags"] if not TAG.fullmatch(tag)} | {record.tag for record in self.records}

    def below_usage(self) -> list[str]:
        """Cinder refuses such a quota. Nova and Neutron can be forced to accept it."""
        limits = self.changes.get("volume", {})
        quotas = self.cloud.volume.get(f"/os-quota-sets/{self.project['id']}", usage=True)["quota_set"] if limits else {}
        usage = {name: quotas[name]["in_use"] + quotas[name]["reserved"] for name in limits.keys() & quotas.keys()}
        return [
            f"project {self.project['name']}: its volume quota {name} is below the {used} in use; "
            "fix: raise it, or free some first"
            for name, used in sorted(usage.items())
            if 0 <= limits[name] < used
        ]

    def apply(self) -> None:
        # A record exists before its quota is set and until that is restored, so an interrupted run loses nothing.
        self.set_tags(self.tags() | set(self.project["tags"]))
        for api, limits in self.changes.items():
            path, key, _ = APIS[api]
            force = {} if api == "volume" else {"force": True}
            getattr(self.cloud, api).put(f"{path}/{self.project['id']}", {key: limits | force})
        self.set_tags(self.tags())

    def set_tags(self, tags: set[str]) -> None:
        if tags != set(self.project["tags"]):
            self.cloud.identity.put(f"/projects/{self.project['id']}/tags", {"tags": sorted(tags)})
            self.project["tags"] = sorted(tags)
