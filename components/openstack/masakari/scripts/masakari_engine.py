"""Runs masakari-engine, which finishes its recoveries after SIGTERM.

By itself it exits at once, and no engine resumes a running recovery: the lost node's remaining instances stay down.

Usage: masakari_engine.py PROGRAM OPTION...
"""

import runpy
import sys

# Before anything else: it makes threads green.
import masakari.cmd.engine

Service = masakari.cmd.engine.service.Service
stop = Service.stop


def stop_when_idle(service: Service) -> None:
    service.rpcserver.stop()
    # A periodic task retries the recoveries that have failed.
    service.tg.stop_timers(wait=True)
    service.rpcserver.wait()
    stop(service)


Service.stop = stop_when_idle

if __name__ == "__main__":
    del sys.argv[0]
    runpy.run_path(sys.argv[0], run_name="__main__")
