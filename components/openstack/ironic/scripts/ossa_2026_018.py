"""Keeps the files of an ISO image inside the directory to which Ironic extracts them.

https://security.openstack.org/ossa/OSSA-2026-018.html
"""

from contextlib import closing
from typing import Any

from advisories import Function, around


@around("ironic.common.images", "_extract_iso")
def check_names(extract: Function, path: str, directory: str) -> None:
    import pycdlib
    from ironic.common import exception

    image = pycdlib.PyCdlib()
    image.open(path)
    with closing(image):
        for _, folders, files in image.walk(iso_path="/"):
            if any("/" in name or name == ".." for name in folders + files):
                raise exception.InvalidParameterValue("The ISO image has a file name that is a path.")
    extract(path, directory)


@around("ironic.common.kickstart_utils", "read_iso9600_config_drive")
def drop_outside_files(read: Function, drive: bytes) -> dict[str, Any]:
    """Anaconda writes these files to the node's disk."""
    return {path: content for path, content in read(drive).items() if ".." not in path.split("/")}
