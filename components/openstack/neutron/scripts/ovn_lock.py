"""Runs one OVN sync at a time. A restore and the scheduled repair would otherwise create and delete the same rows.

The lock is a lease in the northbound database, because OVSDB's own locks do not span the replicas.

Usage: ovn_lock.py IDENTITY COMMAND...    IDENTITY: key and certificate for OVN's databases
"""

import subprocess
import sys
import time
import uuid

import northbound

KEY = "genestack:sync-lock"
POLL_SECONDS = 2
RENEWAL_SECONDS = 20
# Above a renewal that times out on two replicas. Measured by the waiter, so the nodes' clocks need not agree.
EXPIRY_SECONDS = 120


def wait_until_free(identity: str) -> None:
    """Removes a lease that is no longer renewed."""
    known, expiry = None, 0.0
    while lease := northbound.get_external_id(identity, KEY):
        if lease != known:
            print("Waiting for another OVN sync", flush=True)
            known, expiry = lease, time.monotonic() + EXPIRY_SECONDS
        elif time.monotonic() > expiry:
            northbound.swap_external_id(identity, KEY, lease, None)
        time.sleep(POLL_SECONDS)


def main(identity: str, *command: str) -> int:
    lease = uuid.uuid4().hex
    while northbound.get_external_id(identity, KEY) != lease:
        wait_until_free(identity)
        northbound.swap_external_id(identity, KEY, None, lease)
    sync = subprocess.Popen(command)
    try:
        while True:
            try:
                return sync.wait(RENEWAL_SECONDS)
            except subprocess.TimeoutExpired:
                previous, lease = lease, uuid.uuid4().hex
                northbound.swap_external_id(identity, KEY, previous, lease)
    finally:
        sync.kill()
        northbound.swap_external_id(identity, KEY, lease, None)


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
