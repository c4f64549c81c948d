"""Applies genestack:resources. Changes nothing if any of them conflicts with the cloud.

Usage: declared_resources.py FILE    AUTH_URL, ADMIN_PASSWORD and REGION are set, and RAW_STORE with Ceph
"""

import json
import os
import pathlib
import sys

from administrator import connect, log
from cloud_apis import ApiError, Cloud
from declared_aggregates import Aggregates
from declared_flavors import Flavors
from declared_images import Images
from declared_kind import Plan, Refused
from declared_networks import Networks
from declared_projects import Projects
from declared_volume_types import VolumeTypes

# Images are first, because a wrong URL or checksum only shows in the download.
KINDS = {
    "images": Images,
    "aggregates": Aggregates,
    "flavors": Flavors,
    "networks": Networks,
    "volumeTypes": VolumeTypes,
    "projects": Projects,
}


def main(file: str) -> None:
    declared = json.loads(pathlib.Path(file).read_text(encoding="utf-8"))
    session = connect().session
    session.timeout = 600
    cloud = Cloud(session, os.environ["REGION"], "internal", retries=6)
    plan = Plan()
    for key, kind in KINDS.items():
        if key in declared:
            kind(cloud, plan).compare(declared[key])
    if plan.refusals:
        sys.exit("\n".join([*plan.refusals, "No declared resource was changed."]))
    for note in plan.notes:
        log(note)
    for title, action in plan.steps:
        log(title)
        try:
            action()
        except (ApiError, Refused) as error:
            sys.exit(f"cannot {title}: {error}")
    log(f"steps applied: {len(plan.steps)}")


if __name__ == "__main__":
    main(*sys.argv[1:])
