"""Runs blazar-manager with three fixes.

On SIGTERM it exits at once. The lease then stays STARTING or TERMINATING, keeps its hosts, and cannot be deleted.

Each reservation of floating IPs runs a query in a session that has ended, which keeps a database connection until Python
collects garbage.

An update of a lease stores every field of the request, so a member could set its project_id or trust_id.

Usage: blazar_manager.py PROGRAM ARGUMENT...
"""

import runpy
import sys

import blazar.cmd.manager
from blazar.db.sqlalchemy import api, facade_wrapper

WRITABLE_FIELDS = {"name", "start_date", "end_date", "before_end_date", "reservations"}

Manager = blazar.cmd.manager.manager_service.ManagerService
stop = Manager.stop
update_lease = Manager.update_lease
find_floating_ips = api.fip_get_all_by_queries


def stop_when_idle(manager: Manager) -> None:
    manager.tg.stop_timers(wait=True)
    stop(manager)


def update_writable_fields(manager: Manager, lease_id: str, values: dict) -> dict:
    writable = {field: value for field, value in values.items() if field in WRITABLE_FIELDS}
    return update_lease(manager, lease_id=lease_id, values=writable)


def find_in_session(queries: list[str]) -> list:
    with facade_wrapper.session_for_read():
        return find_floating_ips(queries)


Manager.stop = stop_when_idle
Manager.update_lease = update_writable_fields
api.fip_get_all_by_queries = find_in_session

if __name__ == "__main__":
    del sys.argv[0]
    runpy.run_path(sys.argv[0], run_name="__main__")
