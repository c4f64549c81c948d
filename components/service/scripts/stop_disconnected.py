"""A preStop hook that ends a worker that has had no connection to RabbitMQ for a minute.

oslo.messaging cannot stop while it is connecting, so the worker would use up its whole grace period.

Usage: stop_disconnected.py PORT
"""

import contextlib
import os
import signal
import sys
import time

from connected import connected, group_of


def main(port: str) -> None:
    for _ in range(60):
        if connected(int(port)):
            return
        time.sleep(1)
    # oslo.service exits at once on SIGINT. PID 1 is not the worker if the pod shares a process namespace.
    own = group_of("self")
    for process in filter(str.isdigit, os.listdir("/proc")):
        with contextlib.suppress(OSError):
            if int(process) != os.getpid() and group_of(process) == own:
                os.kill(int(process), signal.SIGINT)


if __name__ == "__main__":
    main(*sys.argv[1:])
