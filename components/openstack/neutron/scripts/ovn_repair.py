"""Brings back in OVN what Neutron has, once the northbound database has lost it, for example with its volume.

Neither of them would notice: Neutron compares revisions within its own database only. Here the networks of both are
compared, which takes a moment; where some are missing, Neutron's own program makes all anew. Its documentation would
have the API stopped meanwhile, as it takes away from OVN what it did not find in Neutron a moment before. In a database
that has lost everything there is next to nothing to take away.
https://docs.openstack.org/neutron/latest/contributor/internals/ovn/db_sync_util.html

Usage: ovn_repair.py IDENTITY COMMAND...    the key and certificate for OVN's databases, and Neutron's program;
                                            OS_DATABASE__CONNECTION and OS_OVN__OVN_NB_CONNECTION say where both are

With AFTER_RESTORE set, the program runs without that comparison.
"""

import os
import subprocess
import sys
import time

import northbound
import ovn_lock
import sqlalchemy

# Seconds after which a network that was just being made or deleted is in both databases, or in neither.
SETTLED = 15
# The sync creates networks before ports, ACLs and routers, so the networks do not show whether it has finished.
MARKER = "genestack:repair"


def in_neutron() -> set[str]:
    engine = sqlalchemy.create_engine(os.environ["OS_DATABASE__CONNECTION"])
    with engine.connect() as connection:
        return {row[0] for row in connection.execute(sqlalchemy.text("SELECT id FROM networks"))}


def in_ovn(identity: str) -> set[str]:
    """As names of logical switches, neutron-ID."""
    select = {"op": "select", "table": "Logical_Switch", "where": [], "columns": ["name"]}
    return {row["name"].removeprefix("neutron-") for row in northbound.transact(identity, select)["rows"]}


def main(identity: str, *command: str) -> None:
    if os.environ.get("AFTER_RESTORE"):
        subprocess.run(command, check=True)
        return
    lost = in_neutron() - in_ovn(identity)
    if lost:
        time.sleep(SETTLED)
        # A restore may be bringing them back.
        ovn_lock.wait_until_free(identity)
        lost &= in_neutron() - in_ovn(identity)
    if lost:
        print(f"OVN has lost {len(lost)} networks that Neutron has: {' '.join(command)}", flush=True)
        northbound.set_external_id(identity, MARKER, "unfinished")
    elif northbound.get_external_id(identity, MARKER):
        print(f"The last repair did not finish: {' '.join(command)}", flush=True)
    else:
        return
    subprocess.run(command, check=True)
    northbound.set_external_id(identity, MARKER, None)
    lost &= in_neutron() - in_ovn(identity)
    if lost:
        sys.exit(f"these networks are still missing in OVN: {' '.join(sorted(lost))}")


if __name__ == "__main__":
    main(*sys.argv[1:])
