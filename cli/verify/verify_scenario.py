"""What a user does: uploads an image, boots an instance, attaches a volume and stores an object."""

import struct

from cloud_apis import Api, Json
from verify_project import NAME, Project
from verify_report import Failed, Report, Skipped

GREETING = "genestack verify: booted"


def boot_disk() -> bytes:
    """A 1 MiB x86 disk whose boot sector writes the greeting to the serial port, so the cloud needs no image."""
    select_port = b"\xba\xf8\x03"  # mov dx, 0x3f8
    write = b"".join(bytes([0xB0, byte, 0xEE]) for byte in f"{GREETING}\n".encode())  # mov al, byte; out dx, al
    halt = b"\xf4\xeb\xfd"  # hlt; jmp to it
    # Nova and Glance reject a boot sector without a partition.
    partition = struct.pack("<B3xB3xII", 0x80, 0x83, 1, 2047)
    sector = (select_port + write + halt).ljust(446, b"\0") + partition.ljust(64, b"\0") + b"\x55\xaa"
    return sector.ljust(2**20, b"\0")


class Scenario:
    def __init__(self, project: Project, report: Report) -> None:
        self.cloud = project.member
        self.admin = project.admin
        self.flavor = project.settings.get("flavor")
        self.has_volume_backend = project.settings["hasVolumeBackend"]
        self.report = report

    def run(self) -> None:
        has, step = self.cloud.has, self.report.step
        image = has("image") and step("upload an image", self.upload_image)
        network = has("network") and step("create a network", self.create_network)
        instance = has("compute") and step("boot an instance", self.boot, image and network)
        volume = has("block-storage") and step("create a volume", self.create_volume)
        if has("compute"):
            step("read the instance's console log", self.read_console, instance)
        if has("compute") and has("block-storage"):
            step("attach the volume", self.attach_volume, instance and volume)
        if has("object-store"):
            step("store and read an object", self.store_object)

    def await_status(self, api: Api, kind: str, resource: Json, wanted: str) -> None:
        def pending() -> str | None:
            found = api.get(f"/{kind}s/{resource['id']}")[kind]
            state = f"{found['id']} has the status {found['status']}"
            if found["status"].lower().startswith("error"):
                raise Failed(f"{state}. {found.get('fault', {}).get('message', '')}".strip())
            return None if found["status"] == wanted else state

        self.report.wait(pending)

    def upload_image(self) -> None:
        fields = {"name": NAME, "disk_format": "raw", "container_format": "bare"}
        self.image = self.cloud.image.post("/images", fields).json()
        headers = {"Content-Type": "application/octet-stream"}
        self.cloud.image.request("PUT", f"/images/{self.image['id']}/file", headers, data=boot_disk())

    def create_network(self) -> None:
        self.network = self.cloud.network.create("/networks", "network", {"name": NAME})
        subnet = {"network_id": self.network["id"], "ip_version": 4, "cidr": "192.0.2.0/24"}
        self.cloud.network.create("/subnets", "subnet", subnet)

    def flavor_id(self) -> str:
        if self.flavor:
            for flavor in self.cloud.compute.list("/flavors", "flavors"):
                if self.flavor in (flavor["id"], flavor["name"]):
                    return flavor["id"]
            raise Failed(f"there is no public flavor {self.flavor}; fix: pass one from `openstack flavor list`")
        fields = {"id": NAME, "name": NAME, "vcpus": 1, "ram": 128, "disk": 1, "os-flavor-access:is_public": False}
        self.admin.compute.delete(f"/flavors/{NAME}")
        self.admin.compute.create("/flavors", "flavor", fields)
        self.admin.compute.post(f"/flavors/{NAME}/action", {"addTenantAccess": {"tenant": self.cloud.project_id}})
        return NAME

    def boot(self) -> None:
        networks = [{"uuid": self.network["id"]}]
        fields = {"name": NAME, "imageRef": self.image["id"], "flavorRef": self.flavor_id(), "networks": networks}
        self.instance = self.cloud.compute.create("/servers", "server", fields)
        self.await_status(self.cloud.compute, "server", self.instance, "ACTIVE")

    def read_console(self) -> None:
        def pending() -> str | None:
            path = f"/servers/{self.instance['id']}/action"
            output = self.cloud.compute.post(path, {"os-getConsoleOutput": {}}).json()["output"]
            if output.startswith("FAKE CONSOLE OUTPUT"):
                raise Skipped("Nova runs the fake driver")
            return None if GREETING in output else "The instance has not run its boot sector"

        self.report.wait(pending)

    def create_volume(self) -> None:
        if not self.has_volume_backend:
            raise Skipped("Cinder has no backend")
        self.volume = self.cloud.volume.create("/volumes", "volume", {"name": NAME, "size": 1})
        self.await_status(self.cloud.volume, "volume", self.volume, "available")

    def attach_volume(self) -> None:
        path = f"/servers/{self.instance['id']}/os-volume_attachments"
        self.cloud.compute.create(path, "volumeAttachment", {"volumeId": self.volume["id"]})
        self.await_status(self.cloud.volume, "volume", self.volume, "in-use")

    def store_object(self) -> None:
        swift = Api(self.cloud, "object-store")
        swift.put(f"/{NAME}")
        swift.request("PUT", f"/{NAME}/{NAME}", data=boot_disk())
        if swift.request("GET", f"/{NAME}/{NAME}").content != boot_disk():
            raise Failed("the object differs from what was stored")
