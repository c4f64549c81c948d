"""Compares declared resources of one kind with the existing ones."""

import abc
import dataclasses
import functools
from collections.abc import Callable
from typing import Any

from cloud_apis import Api, Cloud, Json, quote

# The tag, description or key that marks a resource as created from the stack file.
MARK = "genestack:managed"
# The name of a resource that takes several requests to create, until the last one. The next run deletes a leftover.
INCOMPLETE = "genestack:incomplete"


class Refused(Exception):
    """The message states the cause and the fix."""


@dataclasses.dataclass
class Plan:
    refusals: list[str] = dataclasses.field(default_factory=list)
    notes: list[str] = dataclasses.field(default_factory=list)
    steps: list[tuple[str, Callable[[], object]]] = dataclasses.field(default_factory=list)

    def add(self, title: str, action: Callable[..., object], *arguments: Any) -> None:
        self.steps.append((title, functools.partial(action, *arguments)))


def strings(values: Json) -> dict[str, str]:
    return {key: str(value).lower() if isinstance(value, bool) else str(value) for key, value in values.items()}


def differences(found: Json, wanted: Json) -> Json:
    return {key: value for key, value in wanted.items() if found.get(key) != value}


def has_instances(cloud: Cloud, **filters: str) -> bool:
    return cloud.has("compute") and bool(cloud.compute.get("/servers", all_tenants=1, limit=1, **filters)["servers"])


def set_extra_specs(api: Api, path: str, found: Json, wanted: Json) -> None:
    if changed := differences(found, wanted):
        api.post(path, {"extra_specs": changed})
    for key in found.keys() - wanted.keys():
        api.delete(f"{path}/{quote(key)}")


class Kind(abc.ABC):
    """Planning only reads. `found` is an existing resource, and `wanted` a declared one in the same shape."""

    noun: str
    # Changing one of these fields recreates the resource.
    immutable: tuple[str, ...] = ()

    def __init__(self, cloud: Cloud, plan: Plan) -> None:
        self.cloud = cloud
        self.plan = plan

    @abc.abstractmethod
    def existing(self) -> list[Json]:
        """Each has the additional field `managed`."""

    @abc.abstractmethod
    def wanted(self, declared: Json) -> Json: ...

    @abc.abstractmethod
    def create(self, wanted: Json) -> None: ...

    @abc.abstractmethod
    def update(self, found: Json, wanted: Json) -> None: ...

    @abc.abstractmethod
    def delete(self, found: Json) -> None: ...

    @abc.abstractmethod
    def in_use(self, found: Json) -> bool: ...

    def validate(self, found: Json | None, wanted: Json) -> None:
        """Raises Refused for a change that would fail or do harm."""

    def delete_unused(self, found: Json) -> None:
        # Image uploads may have taken minutes since the plan was made.
        if self.in_use(found):
            raise Refused("it is now in use; fix: run the update again")
        self.delete(found)

    def delete_undeclared(self, found: Json) -> None:
        self.delete_unused(found)

    def compare(self, declared: dict[str, Json]) -> None:
        # MariaDB compares names without case.
        names = {name.lower() for name in declared}
        self.kept: list[Json] = []
        # Deletions come first: they free VLANs, CIDRs and hosts.
        for found in self.existing():
            if not found["managed"] or found["name"].lower() in names:
                self.kept.append(found)
            elif self.in_use(found):
                self.kept.append(found)
                self.plan.notes.append(f"{self.noun} {found['name']} is no longer declared, but is in use and is kept")
            else:
                self.plan.add(f"delete {self.noun} {found['name']}", self.delete_undeclared, found)
        self.by_name = {found["name"].lower(): found for found in sorted(self.kept, key=lambda one: one["managed"])}
        for name, fields in declared.items():
            try:
                self.compare_one(self.by_name.get(name.lower()), {"name": name, **self.wanted(fields)})
            except Refused as error:
                self.plan.refusals.append(f"{self.noun} {name}: {error}")

    def compare_one(self, found: Json | None, wanted: Json) -> None:
        title = f"{self.noun} {wanted['name']}"
        changed = differences(found or {}, wanted)
        if not changed:
            return
        if found and not found["managed"]:
            raise Refused(
                f"exists, was not created by this stack, and differs in {', '.join(changed)}; "
                "fix: declare it as it is, choose another name, or delete it"
            )
        self.validate(found, wanted)
        immutable = [key for key in changed if key in self.immutable]
        if not found:
            self.plan.add(f"create {title}", self.create, wanted)
        elif not immutable:
            self.plan.add(f"update {title}", self.update, found, wanted)
        elif self.in_use(found):
            raise Refused(f"is in use, so {', '.join(immutable)} cannot change; fix: revert that, or choose another name")
        else:
            self.plan.add(f"delete {title}", self.delete_unused, found)
            self.plan.add(f"create {title}", self.create, wanted)
            del self.by_name[wanted["name"].lower()]
