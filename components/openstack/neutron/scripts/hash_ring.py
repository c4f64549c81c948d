"""Lets a pod of the API stop without losing OVN events.

Each worker handles the events that a hash ring assigns to it, and caches the ring for up to a minute. Nobody handles those of a
stopped worker meanwhile, so their ports stay DOWN and their instances fail to boot. A pod therefore leaves the ring first, and
keeps handling its share until all workers have noticed.

Usage: hash_ring.py COMMAND...    the preStop hook: leaves the ring, then runs COMMAND
"""

import os
import socket
import sys
import time
import types
from typing import Any

import sqlalchemy

CACHE_SECONDS = 5


def patch_workers() -> None:
    # Not at the top: the hook has no time to load Neutron.
    from neutron.common.ovn import constants
    from neutron.db import ovn_hash_ring_db
    from neutron_lib.plugins import directory

    get_active_nodes = ovn_hash_ring_db.get_active_nodes

    def with_own_node(context: Any, _interval: int, group: str, from_host: bool = False) -> list[Any]:
        # A starting worker passes the cache's timeout, which is now shorter than the time between heartbeats.
        nodes = get_active_nodes(context, constants.HASH_RING_NODES_TIMEOUT, group, from_host)
        own = directory.get_plugin().mechanism_manager.mech_drivers["ovn"].obj.node_uuid
        if own is None or any(node.node_uuid == own for node in nodes):
            return nodes
        return [*nodes, types.SimpleNamespace(node_uuid=own, updated_at=None)]

    constants.HASH_RING_CACHE_TIMEOUT = CACHE_SECONDS
    ovn_hash_ring_db.get_active_nodes = with_own_node


def leave() -> None:
    """Heartbeats only update rows, so the workers do not rejoin."""
    timeouts = {"connect_timeout": 5, "read_timeout": 5}
    with sqlalchemy.create_engine(os.environ["OS_DATABASE__CONNECTION"], connect_args=timeouts).begin() as database:
        database.execute(sqlalchemy.text("DELETE FROM ovn_hash_ring WHERE hostname = :pod"), {"pod": socket.gethostname()})
    time.sleep(CACHE_SECONDS)


if __name__ == "__main__":
    try:
        leave()
    finally:
        # Requests must drain even if the database is down.
        os.execvp(sys.argv[1], sys.argv[1:])
