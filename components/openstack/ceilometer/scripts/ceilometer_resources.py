"""Makes the types of resources in Gnocchi that Ceilometer writes to, and the archive policy of their metrics.

Usage: ceilometer_resources.py POLICY    (as JSON)
"""

import json
import sys

from ceilometer import gnocchi_client, service
from gnocchiclient import exceptions


def main(policy: str) -> None:
    conf = service.prepare_service([])
    gnocchi_client.upgrade_resource_types(conf)
    wanted = json.loads(policy)
    try:
        gnocchi_client.get_gnocchiclient(conf).archive_policy.create(wanted)
    except exceptions.ArchivePolicyAlreadyExists:
        print(f"archive policy {wanted['name']} already exists", flush=True)


if __name__ == "__main__":
    main(*sys.argv[1:])
