"""Deletes the resources that ended long ago. gnocchi-metricd then deletes their measures.

Usage: gnocchi_purge.py DAYS
"""

import datetime
import sys

from gnocchi import indexer, service, utils


def main(days: str) -> None:
    index = indexer.get_driver(service.prepare_service(args=[]))
    has_ended = {"<": {"ended_at": utils.utcnow() - datetime.timedelta(days=int(days))}}
    count = 0
    while resources := index.list_resources(attribute_filter=has_ended, limit=100):
        for resource in resources:
            index.delete_resource(resource.id)
        count += len(resources)
    print(f"deleted {count} resources")


if __name__ == "__main__":
    main(*sys.argv[1:])
