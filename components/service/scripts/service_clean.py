"""Takes services out of Nova's or Cinder's list whose pods are no more. They would be down for ever, and others would
speak to all as to the oldest of them.

Only those are looked at that are called as pods of this cloud are: nova-conductor-2, cinder-volume-NAME@NAME. A compute
node that is down stays, for its servers are still there.

Usage: service_clean.py CONFIGURATION REGION SERVICE_TYPE HOST...    (those that stay)
"""

import os
import re
import subprocess
import sys

import own_user

# The version of the API since which services have an id that is one of its own in all cells.
MICROVERSIONS = {"compute": "2.53"}


def is_pod(binary: str, host: str) -> bool:
    """Whether a service is one of this cloud's pods; a node may be called nova-compute-1 as well."""
    return binary != "nova-compute" and re.fullmatch(rf"{re.escape(binary)}-(\d+|(.+)@\2)", host) is not None


def main(configuration: str, region: str, service_type: str, *stay: str) -> None:
    api = own_user.api(configuration, region, service_type, MICROVERSIONS.get(service_type))
    for service in api.get("/os-services").json()["services"]:
        binary, host = service["binary"], service["host"]
        if host in stay or service["state"] != "down" or not is_pod(binary, host):
            continue
        if service_type == "compute":
            api.delete(f"/os-services/{service['id']}")
        else:
            # Cinder's API does not offer it.
            manage = os.path.join(os.path.dirname(sys.executable), "cinder-manage")
            subprocess.run([manage, "service", "remove", binary, host], check=True)
        print(f"removed {binary} {host}", flush=True)


if __name__ == "__main__":
    main(*sys.argv[1:])
