"""Runs nova-compute so that it does not resume an instance that may be running on another node.

At startup, Nova starts what its database has on this node. After a restore, that instance may have moved, with the same disks in Ceph
or on a SAN. With this wrapper it goes to ERROR if libvirt does not have it, or if the restore has locked it as moved. So does a locked
instance whose records have a volume that its domain lacks: another instance may use that volume by now.

Usage: nova_compute.py NOVA_COMPUTE ARGUMENT...
"""

import runpy
import sys
from typing import Any

# First, because it applies eventlet's patches.
import nova.cmd.compute
import nova.virt.driver
from advisories import load as load_advisory_wrappers
from allocation_ratios import patch_resource_tracker
from ephemeral_disks import patch_ephemeral_disks
from image_cache import patch_image_cache
from moved_lock import has_moved

load_driver = nova.virt.driver.load_compute_driver


def lacks_volumes(driver: Any, instance: Any, block_device_info: dict | None) -> bool:
    volumes = nova.virt.driver.block_device_info_get_mapping(block_device_info)
    definition = driver._host.get_guest(instance).get_xml_desc()
    return any(volume.volume_id not in definition for volume in volumes)


def load_guarded_driver(*arguments: Any) -> nova.virt.driver.ComputeDriver:
    driver = load_driver(*arguments)
    resume = driver.resume_state_on_host_boot
    is_libvirt = type(driver).__name__ == "LibvirtDriver"
    if is_libvirt:
        patch_ephemeral_disks()
        patch_image_cache()
        patch_resource_tracker()

    def resume_if_here(context: Any, instance: Any, *rest: Any) -> None:
        # A node that was lost before the evacuation still has the domain.
        if has_moved(instance.system_metadata.get("locked_reason")) or not driver.instance_exists(instance):
            print(f"instance {instance.uuid} is not resumed, because it may run on another node", file=sys.stderr, flush=True)
            raise LookupError(instance.uuid)
        if is_libvirt and instance.locked and lacks_volumes(driver, instance, rest[-1]):
            print(f"instance {instance.uuid} is not resumed, because libvirt has other volumes for it", file=sys.stderr, flush=True)
            raise LookupError(instance.uuid)
        resume(context, instance, *rest)

    driver.resume_state_on_host_boot = resume_if_here
    return driver


if __name__ == "__main__":
    nova.virt.driver.load_compute_driver = load_guarded_driver
    load_advisory_wrappers()
    del sys.argv[0]
    runpy.run_path(sys.argv[0], run_name="__main__")
