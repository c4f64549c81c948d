"""Images. A new checksum is a new image, which is uploaded before the old one is retired."""

import json
import os
import pathlib
import tempfile

from cloud_apis import ApiError, Cloud, Json
from declared_kind import MARK, Plan, differences, has_instances, strings
from image_download import fetch

CHECKSUM = "genestack_checksum"
# Names the declared properties, so that only those are ever removed.
DECLARED = "genestack_properties"


def fields_of(name: str, declared: Json) -> Json:
    return strings(declared["properties"]) | {
        "name": name,
        "visibility": declared["visibility"],
        "min_disk": declared["minDisk"],
        "min_ram": declared["minRam"],
        "os_hidden": False,
        CHECKSUM: declared["checksum"].lower(),
        DECLARED: " ".join(sorted(declared["properties"])),
    }


class Images:
    def __init__(self, cloud: Cloud, plan: Plan) -> None:
        self.cloud = cloud
        self.plan = plan
        self.raw_store = os.environ.get("RAW_STORE")

    def compare(self, declared: dict[str, Json]) -> None:
        query = {"owner": self.cloud.project_id, "visibility": "all"}
        visible, hidden = (self.cloud.image.list("/images", "images", os_hidden=flag, **query) for flag in (False, True))
        # A tag, because snapshots inherit properties.
        unclaimed = [image for image in visible + hidden if MARK in image["tags"]]
        foreign = {image["name"] for image in visible if MARK not in image["tags"]}
        for name, source in declared.items():
            wanted = fields_of(name, source)
            found = next((image for image in unclaimed if self.has_data(image, wanted)), None)
            if found:
                unclaimed.remove(found)
                if differences(found, wanted):
                    self.plan.add(f"update image {name}", self.update, found, wanted)
            elif name in foreign:
                self.plan.refusals.append(f"image {name}: exists, and was not created by this stack; fix: rename one of them")
            else:
                self.plan.add(f"upload image {name}", self.upload, source["url"], wanted)
        for image in unclaimed:
            self.plan.add(f"retire image {image['name']} ({image['id']})", self.retire, image)

    def has_data(self, image: Json, wanted: Json) -> bool:
        is_same = all(image.get(key) == wanted[key] for key in ("name", CHECKSUM))
        is_in_store = not self.raw_store or self.raw_store in image.get("stores", "").split(",")
        return is_same and is_in_store and image["status"] in ("active", "deactivated")

    def upload(self, url: str, wanted: Json) -> None:
        with tempfile.TemporaryDirectory() as folder:
            file, disk_format = fetch(url, wanted[CHECKSUM], pathlib.Path(folder), raw=bool(self.raw_store))
            # Hidden until it has its data.
            fields = {"disk_format": disk_format, "container_format": "bare", "tags": [MARK], "os_hidden": True}
            image = self.cloud.image.post("/images", wanted | fields).json()
            store = {"X-Image-Meta-Store": self.raw_store} if self.raw_store else {}
            headers = {"Content-Type": "application/octet-stream", **store}
            with file.open("rb") as data:
                self.cloud.image.request("PUT", f"/images/{image['id']}/file", headers, data=data)
        self.update(image, wanted)

    def patch(self, image: Json, operations: list[Json]) -> None:
        headers = {"Content-Type": "application/openstack-images-v2.1-json-patch"}
        self.cloud.image.request("PATCH", f"/images/{image['id']}", headers, json=operations)

    def update(self, image: Json, wanted: Json) -> None:
        removed = [key for key in image.get(DECLARED, "").split() if key in image and key not in wanted]
        additions = [{"op": "add", "path": f"/{key}", "value": value} for key, value in differences(image, wanted).items()]
        self.patch(image, additions + [{"op": "remove", "path": f"/{key}"} for key in removed])

    def has_volumes(self, image: Json) -> bool:
        query = {"all_tenants": 1, "limit": 1, "glance_metadata": json.dumps({"image_id": image["id"]})}
        return self.cloud.has("block-storage") and bool(self.cloud.volume.get("/volumes", **query)["volumes"])

    def retire(self, image: Json) -> None:
        if not (image["protected"] or has_instances(self.cloud, image=image["id"]) or self.has_volumes(image)):
            try:
                self.cloud.image.delete(f"/images/{image['id']}")
                return
            except ApiError as error:
                # It has clones in Ceph.
                if error.status != 409:
                    raise
        self.patch(image, [{"op": "replace", "path": "/os_hidden", "value": True}])
        print("  it is in use, so it was hidden and kept", flush=True)
