"""Projects of the default domain, and their quotas. Never deletes one: Keystone cannot tell what a project still owns."""

from cloud_apis import Cloud, Json
from declared_kind import MARK, Plan, differences

# API -> path and key of a project's quotas.
QUOTAS = {
    "compute": ("/os-quota-sets", "quota_set"),
    "volume": ("/os-quota-sets", "quota_set"),
    "network": ("/quotas", "quota"),
}


class Projects:
    def __init__(self, cloud: Cloud, plan: Plan) -> None:
        self.cloud = cloud
        self.plan = plan

    def compare(self, declared: dict[str, Json]) -> None:
        for name, wanted in declared.items():
            found = next(iter(self.cloud.identity.get("/projects", name=name, domain_id="default")["projects"]), None)
            if not found:
                self.plan.add(f"create project {name}", self.create, name, wanted)
            elif self.matches(found, wanted):
                continue
            elif MARK in found["tags"]:
                self.plan.refusals += self.below_usage(found, wanted["quotas"].get("volume", {}))
                self.plan.add(f"update project {name}", self.update, found, wanted)
            else:
                self.plan.refusals.append(
                    f"project {name}: exists, was not created by this stack, and has another description or quotas; "
                    f"fix: choose another name, or hand it over with `openstack project set --tag {MARK} {found['id']}`"
                )

    def matches(self, found: Json, wanted: Json) -> bool:
        for api, limits in wanted["quotas"].items():
            path, key = QUOTAS[api]
            if differences(getattr(self.cloud, api).get(f"{path}/{found['id']}")[key], limits):
                return False
        return (found["description"] or "") == wanted["description"]

    def below_usage(self, found: Json, limits: Json) -> list[str]:
        """Cinder refuses such a quota. Nova and Neutron can be forced to accept it."""
        quotas = self.cloud.volume.get(f"/os-quota-sets/{found['id']}", usage=True)["quota_set"] if limits else {}
        usage = {name: quotas[name]["in_use"] + quotas[name]["reserved"] for name in limits.keys() & quotas.keys()}
        return [
            f"project {found['name']}: its volume quota {name} is below the {used} in use; fix: raise it, or free some first"
            for name, used in sorted(usage.items())
            if 0 <= limits[name] < used
        ]

    def create(self, name: str, wanted: Json) -> None:
        fields = {"name": name, "domain_id": "default", "tags": [MARK]}
        self.update(self.cloud.identity.create("/projects", "project", fields), wanted)

    def update(self, found: Json, wanted: Json) -> None:
        # Keystone refuses every change of an immutable project, even to the same value.
        if (found["description"] or "") != wanted["description"]:
            body = {"project": {"description": wanted["description"]}}
            self.cloud.identity.request("PATCH", f"/projects/{found['id']}", json=body)
        for api, limits in wanted["quotas"].items():
            path, key = QUOTAS[api]
            force = {} if api == "volume" else {"force": True}
            if limits:
                getattr(self.cloud, api).put(f"{path}/{found['id']}", {key: limits | force})
