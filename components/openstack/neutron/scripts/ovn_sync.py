"""Synchronizes OVN with Neutron's database, once for each restore.

The Job runs again whenever its spec changes, but in repair mode the sync deletes from OVN what users create while it
runs. So OVN's northbound database records the restore that it was last synchronized with.

Usage: ovn_sync.py IDENTITY RESTORE COMMAND...    IDENTITY: key and certificate for OVN's databases
"""

import subprocess
import sys

import northbound

KEY = "genestack:restore"
GLOBAL_ROW = {"table": "NB_Global", "where": []}


def recorded(identity: str) -> str | None:
    (row,) = northbound.transact(identity, {"op": "select", **GLOBAL_ROW, "columns": ["external_ids"]})["rows"]
    _, pairs = row["external_ids"]
    return dict(pairs).get(KEY)


def record(identity: str, restore: str) -> None:
    mutations = [["external_ids", "delete", ["set", [KEY]]], ["external_ids", "insert", ["map", [[KEY, restore]]]]]
    northbound.transact(identity, {"op": "mutate", **GLOBAL_ROW, "mutations": mutations})


def main(identity: str, restore: str, *command: str) -> None:
    if recorded(identity) == restore:
        print(f"OVN was already synchronized after restore {restore}. Nothing to do.", flush=True)
        return
    subprocess.run(command, check=True)
    record(identity, restore)


if __name__ == "__main__":
    main(*sys.argv[1:])
