"""Runs ironic-conductor with its heartbeat outside the worker pool.

On SIGTERM, the conductor waits for all workers, and ends the heartbeat only afterwards. With the heartbeat as one of them, it
never stops, and is killed at the end of its grace period.
"""

import sys
import threading

import advisories
from ironic.cmd import conductor


class Service(conductor.rpc_service.RPCService):
    def __init__(self, *args: str) -> None:
        super().__init__(*args)
        heartbeat = threading.Thread(target=self.manager._conductor_service_record_keepalive, daemon=True)
        self.manager._conductor_service_record_keepalive = heartbeat.start


if __name__ == "__main__":
    conductor.rpc_service.RPCService = Service
    advisories.load()
    sys.exit(conductor.main())
