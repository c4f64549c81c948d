"""Makes Nova's API refuse an ephemeral disk whose file system the libvirt driver would refuse, with the instance in ERROR."""

from typing import Any

# LibvirtDriver.is_supported_fs_format
FILE_SYSTEMS = ("ext2", "ext3", "ext4", "xfs")


def patch_block_devices() -> None:
    from nova import block_device, exception

    from_api = block_device.BlockDeviceDict.from_api

    def from_checked_request(request: dict[str, Any], image_uuid_specified: bool) -> Any:
        device = from_api(request, image_uuid_specified)
        if block_device.new_format_is_ephemeral(device) and device["guest_format"] not in (None, "", *FILE_SYSTEMS):
            raise exception.InvalidBDMFormat(details=f"guest_format must be one of {', '.join(FILE_SYSTEMS)} or swap.")
        return device

    block_device.BlockDeviceDict.from_api = staticmethod(from_checked_request)
