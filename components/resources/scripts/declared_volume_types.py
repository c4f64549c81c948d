"""Volume types."""

import json

from cloud_apis import ApiError, Json
from declared_kind import INCOMPLETE, MARK, Kind, Refused, set_extra_specs, strings

LUKS = {"provider": "luks", "cipher": "aes-xts-plain64", "key_size": 256, "control_location": "front-end"}


class VolumeTypes(Kind):
    noun = "volume type"
    immutable = ("encrypted", "backend")

    def existing(self) -> list[Json]:
        types = self.cloud.volume.list("/types", "volume_types", is_public="none")
        for found in types:
            found["managed"] = found["extra_specs"].pop(MARK, None) is not None
            found["backend"] = found["extra_specs"].pop("volume_backend_name", None)
            found["description"] = found["description"] or ""
            found["encrypted"] = bool(self.cloud.volume.get(f"/types/{found['id']}/encryption"))
        return types

    def wanted(self, declared: Json) -> Json:
        fields = {key: declared[key] for key in ("backend", "description", "encrypted")}
        return fields | {"extra_specs": strings(declared["extraSpecs"])}

    def validate(self, found: Json | None, wanted: Json) -> None:
        if found and found["extra_specs"] != wanted["extra_specs"] and self.in_use(found):
            raise Refused(
                "is in use, so its extra specs cannot change; "
                f"fix: declare them as they are, {json.dumps(found['extra_specs'])}, or choose another name"
            )

    def create(self, wanted: Json) -> None:
        # The scheduler ignores the mark, as it does all keys with an unknown scope.
        specs = wanted["extra_specs"] | {"volume_backend_name": wanted["backend"], MARK: "true"}
        fields = {"name": INCOMPLETE, "description": wanted["description"], "extra_specs": specs}
        # Private at first, or users could create unencrypted volumes of an encrypted type.
        created = self.cloud.volume.create("/types", "volume_type", fields | {"os-volume-type-access:is_public": False})
        if wanted["encrypted"]:
            self.cloud.volume.create(f"/types/{created['id']}/encryption", "encryption", LUKS)
        self.cloud.volume.put(f"/types/{created['id']}", {"volume_type": {"name": wanted["name"], "is_public": True}})

    def update(self, found: Json, wanted: Json) -> None:
        path = f"/types/{found['id']}"
        self.cloud.volume.put(path, {"volume_type": {key: wanted[key] for key in ("name", "description")}})
        set_extra_specs(self.cloud.volume, f"{path}/extra_specs", found["extra_specs"], wanted["extra_specs"])

    def delete(self, found: Json) -> None:
        self.cloud.volume.delete(f"/types/{found['id']}")

    def delete_undeclared(self, found: Json) -> None:
        try:
            super().delete_undeclared(found)
        except ApiError as error:
            # A volume group lists it, or it is a default type.
            if error.status != 400:
                raise
            print(f"  it is in use, so it was kept: {error}", flush=True)

    def in_use(self, found: Json) -> bool:
        return bool(self.cloud.volume.get("/volumes", all_tenants=1, limit=1, volume_type_id=found["id"])["volumes"])
