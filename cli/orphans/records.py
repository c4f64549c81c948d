"""Prints the IDs that a service's database has, the instances' nodes, the volumes' attachments, and when that database was created.

Runs in a pod of the service. Deleted rows count: Nova reaps the domains of deleted instances itself, and an unmanaged
volume is a deleted row.

Usage: records.py instance|volume|image
"""

import calendar
import json
import os
import sys

import sqlalchemy

# Kind: the variable with the database's URL, the query for IDs, and a table that gets rows at installation.
DATABASES = {
    # The API database covers all cells, and has the mapping before an instance is scheduled.
    "instance": ("OS_API_DATABASE__CONNECTION", "SELECT instance_uuid FROM instance_mappings", "cell_mappings"),
    # A migrated volume is stored under its _name_id.
    "volume": ("OS_DATABASE__CONNECTION", "SELECT id FROM volumes UNION SELECT _name_id FROM volumes", "volume_types"),
    "image": ("OS_DATABASE__CONNECTION", "SELECT id FROM images", "metadef_resource_types"),
}

# Kind: the ID under which the data of one is stored, and its own. The safeguards of a restore add those that the backup lacks.
OWNERS = {
    "instance": """SELECT value, uuid FROM instance_system_metadata JOIN instances ON instance_uuid = uuid
        WHERE instances.deleted = 0 AND `key` LIKE 'shelved_image_id%'""",
    "volume": "SELECT value, volume_id FROM volume_admin_metadata WHERE NOT deleted AND `key` = 'name_id_after_backup'",
}


def pairs(query: str) -> dict[str, str | None]:
    with sqlalchemy.create_engine(os.environ["OS_DATABASE__CONNECTION"]).connect() as connection:
        return {row[0]: row[1] for row in connection.execute(sqlalchemy.text(query))}


def attachments() -> dict[str, list[str]]:
    query = """SELECT volumes.id, GROUP_CONCAT(instance_uuid) FROM volumes
        LEFT JOIN volume_attachment ON volume_id = volumes.id AND NOT volume_attachment.deleted
        WHERE NOT volumes.deleted GROUP BY volumes.id"""
    return {volume: instances.split(",") if instances else [] for volume, instances in pairs(query).items()}


def main(kind: str) -> None:
    variable, query, first_table = DATABASES[kind]
    with sqlalchemy.create_engine(os.environ[variable]).connect() as connection:
        ids = [row[0] for row in connection.execute(sqlalchemy.text(query)) if row[0]]
        created = connection.execute(sqlalchemy.text(f"SELECT MIN(created_at) FROM {first_table}")).scalar_one()
    if created is None:
        sys.exit(f"table {first_table} is empty, so the age of the database is unknown")
    hosts = pairs("SELECT uuid, host FROM instances WHERE deleted = 0") if kind == "instance" else {}
    owners = pairs(OWNERS[kind]) if kind in OWNERS else {}
    records = {
        "ids": ids,
        "hosts": hosts,
        "owners": owners,
        "attachments": attachments() if kind == "volume" else {},
        "created": calendar.timegm(created.timetuple()),
    }
    print(json.dumps(records))


if __name__ == "__main__":
    main(*sys.argv[1:])
