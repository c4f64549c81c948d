"""Runs blazar-manager with two fixes.

On SIGTERM it exits at once. The lease then stays STARTING or TERMINATING, keeps its hosts, and cannot be deleted.

Each reservation of floating IPs runs a query in a session that has ended, which keeps a database connection until Python
collects garbage.

Usage: blazar_manager.py PROGRAM ARGUMENT...
"""

import runpy
import sys

import blazar.cmd.manager
from blazar.db.sqlalchemy import api, facade_wrapper

Manager = blazar.cmd.manager.manager_service.ManagerService
stop = Manager.stop
find_floating_ips = api.fip_get_all_by_queries


def stop_when_idle(manager: Manager) -> None:
    manager.tg.stop_timers(wait=True)
    stop(manager)


def find_in_session(queries: list[str]) -> list:
    with facade_wrapper.session_for_read():
        return find_floating_ips(queries)


Manager.stop = stop_when_idle
api.fip_get_all_by_queries = find_in_session

if __name__ == "__main__":
    del sys.argv[0]
    runpy.run_path(sys.argv[0], run_name="__main__")
