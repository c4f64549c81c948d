"""Creates the default flavors.

Usage: flavors.py CONFIGURATION REGION
"""

import contextlib
import sys

import keystoneauth1.exceptions
import own_user

# Name: MiB of memory, GiB of disk, processors.
FLAVORS = {
    "m1.tiny": (512, 1, 1),
    "m1.small": (2048, 20, 1),
    "m1.medium": (4096, 40, 2),
    "m1.large": (8192, 80, 4),
    "m1.xlarge": (16384, 160, 8),
}


def main(configuration: str, region: str) -> None:
    compute = own_user.api(configuration, region, "compute")
    for name, (ram, disk, vcpus) in FLAVORS.items():
        # An interrupted run or a retried request has already created it.
        with contextlib.suppress(keystoneauth1.exceptions.Conflict):
            compute.post("/flavors", json={"flavor": {"name": name, "ram": ram, "disk": disk, "vcpus": vcpus}})
            print(f"created flavor {name}", flush=True)


if __name__ == "__main__":
    main(*sys.argv[1:])
