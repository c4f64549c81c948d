"""Runs designate-producer, whose periodic tasks go on after an error.

In 2024.1 the first error, such as a call that times out, ends a task while the process runs on. No change of any zone reaches
the name servers after that. 2025.1 does not call the method that is replaced here.
"""

from collections.abc import Callable

from designate.cmd import producer
from oslo_service.threadgroup import ThreadGroup


def add_timer(group: ThreadGroup, interval: int, task: Callable[[], None]) -> object:
    return group.add_timer_args(interval, task, stop_on_exception=False)


ThreadGroup.add_timer = add_timer
producer.main()
