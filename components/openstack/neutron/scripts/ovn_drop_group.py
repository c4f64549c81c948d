"""Creates the port group that denies all traffic by default, if OVN has lost it, and then runs Neutron's sync.

The sync creates the ports before the ACLs. Until then, instances would be reachable whatever their security groups say.

Usage: ovn_drop_group.py IDENTITY COMMAND...    IDENTITY: key and certificate for OVN's databases
"""

import os
import sys

import northbound

GROUP = "neutron_pg_drop"
DIRECTIONS = {"inport": "from-lport", "outport": "to-lport"}


def insert_acl(field: str, direction: str) -> dict:
    """As Neutron's API creates it when it starts, so that the sync keeps it."""
    row = {"priority": 1001, "direction": direction, "match": f"{field} == @{GROUP} && ip", "action": "drop"}
    return {"op": "insert", "table": "ACL", "uuid-name": field, "row": row}


def main(identity: str, *command: str) -> None:
    select = {"op": "select", "table": "Port_Group", "where": [["name", "==", GROUP]], "columns": ["name"]}
    if not northbound.transact(identity, select)["rows"]:
        row = {"name": GROUP, "acls": ["set", [["named-uuid", field] for field in DIRECTIONS]]}
        acls = [insert_acl(field, direction) for field, direction in DIRECTIONS.items()]
        northbound.transact(identity, *acls, {"op": "insert", "table": "Port_Group", "row": row})
    os.execvp(command[0], command)


if __name__ == "__main__":
    main(*sys.argv[1:])
