"""Synchronizes OVN with Neutron's database, once for each restore.

The Job runs again whenever its spec changes, but in repair mode the sync deletes from OVN what users create while it
runs. So OVN's northbound database records the restore that it was last synchronized with.

Usage: ovn_sync.py IDENTITY RESTORE COMMAND...    IDENTITY: key and certificate for OVN's databases
"""

import subprocess
import sys

import northbound

KEY = "genestack:restore"


def main(identity: str, restore: str, *command: str) -> None:
    if northbound.get_external_id(identity, KEY) == restore:
        print(f"OVN was already synchronized after restore {restore}. Nothing to do.", flush=True)
        return
    subprocess.run(command, check=True)
    northbound.set_external_id(identity, KEY, restore)


if __name__ == "__main__":
    main(*sys.argv[1:])
