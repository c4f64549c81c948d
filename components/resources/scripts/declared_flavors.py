"""Flavors."""

import json
import uuid

from cloud_apis import Json
from declared_kind import MARK, Kind, has_instances, set_extra_specs, strings

EPHEMERAL = "OS-FLV-EXT-DATA:ephemeral"


class Flavors(Kind):
    noun = "flavor"
    immutable = ("name", "vcpus", "ram", "disk", EPHEMERAL, "swap")

    def id_of(self, flavor: Json) -> str:
        """Marks the flavor as managed. An extra spec would need a second request, and would be copied with the others."""
        return str(uuid.uuid5(uuid.NAMESPACE_URL, json.dumps([MARK, *(flavor[key] for key in self.immutable)])))

    def existing(self) -> list[Json]:
        flavors = self.cloud.compute.list("/flavors/detail", "flavors", is_public="none")
        return [flavor | {"managed": flavor["id"] == self.id_of(flavor)} for flavor in flavors]

    def wanted(self, declared: Json) -> Json:
        sizes = {key: declared[key] for key in ("vcpus", "ram", "disk", "swap")}
        return sizes | {EPHEMERAL: declared["ephemeral"], "extra_specs": strings(declared["extraSpecs"])}

    def create(self, wanted: Json) -> None:
        fields = {key: wanted[key] for key in self.immutable}
        flavor = self.cloud.compute.create("/flavors", "flavor", fields | {"id": self.id_of(wanted)})
        try:
            self.update(flavor, wanted)
        except Exception:
            # Nova validates extra specs only now. Users must not get the flavor without them.
            self.delete(flavor)
            raise

    def update(self, found: Json, wanted: Json) -> None:
        path = f"/flavors/{found['id']}/os-extra_specs"
        set_extra_specs(self.cloud.compute, path, found["extra_specs"], wanted["extra_specs"])

    def delete(self, found: Json) -> None:
        self.cloud.compute.delete(f"/flavors/{found['id']}")

    def in_use(self, found: Json) -> bool:
        return has_instances(self.cloud, flavor=found["id"])
