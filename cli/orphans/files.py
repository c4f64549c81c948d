"""Lists or removes the volumes or images in a directory. Runs in cinder-volume or glance-api.

Each has a file named PREFIX and its UUID. Snapshots of a volume add a dot and a suffix to that name.

Usage: files.py DIRECTORY PREFIX list | remove UUID
"""

import collections
import json
import pathlib
import re
import sys

UUID = r"[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}"


def main(directory: str, prefix: str, action: str, uuid: str = "") -> None:
    files = collections.defaultdict(list)
    for file in pathlib.Path(directory).iterdir():
        match = re.fullmatch(rf"{prefix}({UUID})(\..+)?", file.name)
        if match and file.is_file():
            files[match[1]].append(file)
    if action == "remove":
        for file in files[uuid]:
            file.unlink()
    else:
        modified = {key: min(file.stat().st_mtime for file in group) for key, group in files.items()}
        print(json.dumps([{"id": key, "modified": time} for key, time in modified.items()]))


if __name__ == "__main__":
    main(*sys.argv[1:])
