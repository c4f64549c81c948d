"""Runs Ceilometer's polling agent, which has no port and tells nobody how it is: a file is as old as its last round.

Usage: ceilometer_polling.py FILE OPTION...    OPTION: of ceilometer-polling
"""

import os
import pathlib
import sys
from typing import Any

import internal_keystone
from ceilometer import neutron_client
from ceilometer.cmd import polling
from ceilometer.polling.manager import AgentManager

# In a hundred years: an agent that has nothing to do is never late.
FAR = 4_900_000_000


def tell(file: pathlib.Path) -> None:
    """Has all agents of this process touch a file."""
    find_tasks, do_task = AgentManager.setup_polling_tasks, AgentManager.interval_task

    def setup_polling_tasks(self: AgentManager) -> dict:
        if not self.extensions:
            # It would go on without them. This process is made anew, and tries again.
            sys.exit("no pollster could be loaded")
        tasks = find_tasks(self)
        if not tasks:
            file.touch()
            os.utime(file, (FAR, FAR))
        return tasks

    def interval_task(self: AgentManager, task: object) -> None:
        do_task(self, task)
        file.touch()

    AgentManager.setup_polling_tasks = setup_polling_tasks
    AgentManager.interval_task = interval_task


def correct_sdk_options() -> None:
    """From 2026.1, the pollsters use openstacksdk."""
    if not (sdk := getattr(neutron_client, "connection", None)):
        return
    connect = sdk.Connection.__init__

    def with_corrections(self: Any, *arguments: Any, **options: Any) -> None:
        # Neutron's is passed under a name that the SDK ignores.
        options.setdefault("network_interface", "internal")
        # With these two, which 2026.2 passes, the SDK disables Cinder.
        if "block_storage_interface" in options:
            options.pop("oslo_conf", None)
            options.pop("service_types", None)
        connect(self, *arguments, **options)

    sdk.Connection.__init__ = with_corrections


if __name__ == "__main__":
    tell(pathlib.Path(sys.argv.pop(1)))
    internal_keystone.use()
    correct_sdk_options()
    polling.main()
