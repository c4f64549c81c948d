"""Keeps Nova's image cache from deleting a file that backs a disk on this node.

Nova looks only at the instances that its database has on the node. After a restore, that leaves out orphans and moved instances.
"""

import pathlib
import struct

# Magic, version, and the offset and length of the backing file's name: docs/interop/qcow2.rst in QEMU's source.
HEADER = struct.Struct(">4sIQI")
LONGEST_NAME = 1023


def backing_name(disk: pathlib.Path) -> str | None:
    """Reads the header itself, because a raw disk is the guest's data, which qemu-img must not probe."""
    try:
        with disk.open("rb") as file:
            magic, _, offset, length = HEADER.unpack(file.read(HEADER.size).ljust(HEADER.size))
            if magic != b"QFI\xfb" or not 0 < offset < disk.stat().st_size:
                return None
            file.seek(offset)
            return file.read(min(length, LONGEST_NAME)).decode(errors="replace").rpartition("/")[2]
    except (FileNotFoundError, IsADirectoryError):
        return None


def patch_image_cache() -> None:
    # Not at the top, because only the libvirt driver needs it.
    from nova.virt.libvirt import imagecache

    manager = imagecache.ImageCacheManager
    remove = manager._remove_old_enough_file

    def remove_unless_needed(self: object, base_file: str, *arguments: object, **keywords: object) -> None:
        disks = pathlib.Path(imagecache.CONF.instances_path).glob("*/disk*")
        if pathlib.Path(base_file).name in map(backing_name, disks):
            imagecache.LOG.info("Keeping %s, which backs a disk on this node", base_file)
        else:
            remove(self, base_file, *arguments, **keywords)

    manager._remove_old_enough_file = remove_unless_needed
