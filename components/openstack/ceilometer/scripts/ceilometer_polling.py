"""Runs Ceilometer's polling agent, which has no port and tells nobody how it is: a file is as old as its last round.

Usage: ceilometer_polling.py FILE OPTION...    OPTION: of ceilometer-polling
"""

import functools
import os
import pathlib
import sys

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


def use_internal_neutron() -> None:
    """2026.1 passes the interface to openstacksdk under a name that it ignores."""
    if sdk := getattr(neutron_client, "connection", None):
        sdk.Connection.__init__ = functools.partialmethod(sdk.Connection.__init__, network_interface="internal")


if __name__ == "__main__":
    tell(pathlib.Path(sys.argv.pop(1)))
    internal_keystone.use()
    use_internal_neutron()
    polling.main()
