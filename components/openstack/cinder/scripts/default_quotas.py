"""Keeps Cinder's default quotas equal to its options.

Cinder's migrations copy these options into the quota class `default`, which then takes precedence over them. Without this
script, neither a later change of an option nor its removal would have any effect. A limit that was set through the API stays.
"""

import os

import cinder_database
import sqlalchemy
from cinder import quota

OPTIONS = {
    "volumes": "quota_volumes",
    "snapshots": "quota_snapshots",
    "gigabytes": "quota_gigabytes",
    "backups": "quota_backups",
    "backup_gigabytes": "quota_backup_gigabytes",
    "groups": "quota_groups",
    "per_volume_gigabytes": "per_volume_size_limit",
}

# The API sets updated_at, and this statement does not.
UPDATE = sqlalchemy.text(
    "UPDATE quota_classes SET hard_limit = :limit "
    "WHERE class_name = 'default' AND resource = :resource AND updated_at IS NULL AND deleted = 0"
)


def main() -> None:
    cinder_database.connect()
    with sqlalchemy.create_engine(os.environ["OS_DATABASE__CONNECTION"]).begin() as database:
        for resource, option in OPTIONS.items():
            limit = quota.CONF[option]
            follows = database.execute(UPDATE, {"resource": resource, "limit": limit}).rowcount > 0
            print(f"default quota {resource}: {limit if follows else 'kept, because it was set through the API'}")


if __name__ == "__main__":
    main()
