"""Forgets how to reach the volumes that a rebuild has disconnected, before the reimaging of the boot volume can fail.

After a failure, a hard reboot would use their old device paths, which may by then belong to another project's volumes:
https://security.openstack.org/ossa/OSSA-2026-055.html
"""

from typing import Any

from advisories import Function, around


def forget_connection(mapping: Any) -> None:
    mapping.connection_info = None
    mapping.save()


@around("nova.compute.manager", "ComputeManager._rebuild_volume_backed_instance")
def forget_data_volumes(reimage: Function, context: Any, instance: Any, mappings: Any, *arguments: Any) -> None:
    """Nova has detached the data volumes by now."""
    for mapping in mappings:
        if mapping.is_volume and not mapping.is_root:
            forget_connection(mapping)
    reimage(context, instance, mappings, *arguments)


@around("nova.compute.manager", "ComputeManager._detach_root_volume")
def forget_boot_volume(detach: Function, context: Any, instance: Any, mapping: Any) -> None:
    if mapping.connection_info:
        detach(context, instance, mapping)
        forget_connection(mapping)


@around("nova.virt.block_device", "DriverVolumeBlockDevice.driver_detach")
def skip_forgotten(detach: Function, *arguments: Any, **options: Any) -> None:
    """A second rebuild detaches the data volumes again, and would fail without their connections."""
    if detach.__self__["connection_info"]:
        detach(*arguments, **options)
