"""Runs blazar-manager, which finishes its events after SIGTERM.

By itself it exits at once. The lease then stays STARTING or TERMINATING, keeps its hosts, and cannot be deleted.

Usage: blazar_manager.py PROGRAM ARGUMENT...
"""

import runpy
import sys

import blazar.cmd.manager

Manager = blazar.cmd.manager.manager_service.ManagerService
stop = Manager.stop


def stop_when_idle(manager: Manager) -> None:
    manager.tg.stop_timers(wait=True)
    stop(manager)


Manager.stop = stop_when_idle

if __name__ == "__main__":
    del sys.argv[0]
    runpy.run_path(sys.argv[0], run_name="__main__")
