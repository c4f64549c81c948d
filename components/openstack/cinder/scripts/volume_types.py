"""Keeps the volume types of the cloud's backends: each has one of its name. Those that people made are theirs.

A type is made before the backend's service runs for the first time, and not again for those who deleted it. It goes
with the backend, whose service is still among Cinder's then; while there are volumes of the type, it is hidden instead.

Usage: volume_types.py [BACKEND...]    the first one is the default
"""

import re
import sys

import cinder_database
from cinder import context, exception, objects
from cinder.volume import volume_types

HIDDEN = "Its backend is gone."


def served(admin: context.RequestContext) -> set[str]:
    """The backends that have or had a service: cinder-volume-NAME@NAME."""
    services = objects.ServiceList.get_all_by_binary(admin, "cinder-volume")
    found = (re.fullmatch(r"cinder-volume-(.+)@\1", service.host) for service in services)
    return {match[1] for match in found if match}


def offer(admin: context.RequestContext, name: str, known: dict | None, wanted: bool) -> None:
    if known is None and wanted:
        volume_types.create(admin, name, {"volume_backend_name": name})
        print(f"volume type {name}: created")
    elif known and known["description"] == HIDDEN:
        volume_types.update(admin, known["id"], None, "", is_public=True)
        print(f"volume type {name}: public again")


def retire(admin: context.RequestContext, name: str, known: dict) -> None:
    try:
        volume_types.destroy(admin, known["id"])
        print(f"volume type {name}: deleted, because its backend was removed")
    except exception.CinderException as reason:
        volume_types.update(admin, known["id"], None, HIDDEN, is_public=False)
        print(f"volume type {name}: hidden, because its backend was removed, but not deleted: {reason}")


def main(*backends: str) -> None:
    admin = cinder_database.connect()
    before = served(admin)
    types = volume_types.get_all_types(admin)
    # MariaDB compares names without case.
    by_name = {name.lower(): known for name, known in types.items()}
    for name in backends:
        # Without the default one there could be no volumes.
        offer(admin, name, by_name.get(name.lower()), wanted=name not in before or name == backends[0])
    for name, known in types.items():
        leads_to = known["extra_specs"].get("volume_backend_name")
        if leads_to in backends or not (leads_to in before or known["description"] == HIDDEN):
            continue
        if name == leads_to:
            retire(admin, name, known)
        else:
            print(f"volume type {name}: uses the removed backend {leads_to}; delete it, or change its volume_backend_name")


if __name__ == "__main__":
    main(*sys.argv[1:])
