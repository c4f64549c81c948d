"""Gives an ephemeral disk the file system that its `guest_format` names.

Nova names the formatted template after the cloud's default, so all disks of one size would get the file system of the first.
A live migration also formats a missing backing file with the default, which destroys any other file system above it.
"""

import os
from typing import Any


def patch_ephemeral_disks() -> None:
    import nova.conf
    from nova.virt.libvirt import imagebackend, utils
    from oslo_concurrency import processutils

    cache = imagebackend.Image.cache

    def has_backing_file(disk: Any) -> bool:
        return isinstance(disk, imagebackend.Qcow2) and disk.exists() and bool(utils.get_disk_backing_file(disk.path))

    def cache_by_file_system(disk: Any, fetch_func: Any, filename: str, *arguments: Any, **options: Any) -> None:
        file_system = options.get("specified_fs")
        # An existing disk needs the backing file that it names.
        if file_system in (None, nova.conf.CONF.default_ephemeral_format) or has_backing_file(disk):
            cache(disk, fetch_func, filename, *arguments, **options)
            return
        # Without another underscore, or the image cache would never remove the file.
        cache(disk, fetch_func, filename + file_system, *arguments, **options)
        if has_backing_file(disk):
            processutils.execute("qemu-img", "convert", "-f", "qcow2", "-O", "qcow2", disk.path, f"{disk.path}.whole")
            os.replace(f"{disk.path}.whole", disk.path)

    imagebackend.Image.cache = cache_by_file_system
