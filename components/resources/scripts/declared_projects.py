"""Projects of the default domain. Never deletes one: Keystone cannot tell what a project still owns."""

from cloud_apis import Cloud, Json
from declared_kind import MARK, Plan
from declared_quotas import Quotas


class Projects:
    def __init__(self, cloud: Cloud, plan: Plan) -> None:
        self.cloud = cloud
        self.plan = plan

    def compare(self, declared: dict[str, Json]) -> None:
        for name, wanted in declared.items():
            found = next(iter(self.cloud.identity.get("/projects", name=name, domain_id="default")["projects"]), None)
            if found:
                self.compare_one(found, wanted)
            else:
                self.plan.add(f"create project {name}", self.create, name, wanted)

    def compare_one(self, found: Json, wanted: Json) -> None:
        quotas = Quotas(self.cloud, found, wanted["quotas"])
        differs = bool(quotas.changes) or (found["description"] or "") != wanted["description"]
        if MARK not in found["tags"]:
            if differs:
                self.plan.refusals.append(
                    f"project {found['name']}: exists, was not created by this stack, and has another description or quotas; "
                    f"fix: choose another name, or hand it over with `openstack project set --tag {MARK} {found['id']}`"
                )
        elif differs or quotas.tags() != set(found["tags"]):
            self.plan.refusals += quotas.below_usage()
            self.plan.add(f"update project {found['name']}", self.update, found, wanted, quotas)

    def create(self, name: str, wanted: Json) -> None:
        fields = {"name": name, "domain_id": "default", "tags": [MARK]}
        created = self.cloud.identity.create("/projects", "project", fields)
        self.update(created, wanted, Quotas(self.cloud, created, wanted["quotas"]))

    def update(self, found: Json, wanted: Json, quotas: Quotas) -> None:
        # Keystone refuses every change of an immutable project, even to the same value.
        if (found["description"] or "") != wanted["description"]:
            body = {"project": {"description": wanted["description"]}}
            self.cloud.identity.request("PATCH", f"/projects/{found['id']}", json=body)
        quotas.apply()
