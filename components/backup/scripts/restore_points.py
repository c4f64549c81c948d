"""Saves and restores backups: all databases of the cloud, and the keys that decrypt their data. See docs/operate/backups.md.

Usage: restore_points.py save FOLDER WHY            uploads what dump-databases.sh has written to FOLDER
       restore_points.py before FOLDER [RESTORE [SERVICE...]]    the same, before schema migrations or a restore
       restore_points.py follow FOLDER              uploads what follow-databases.sh writes to FOLDER, until it is stopped
       restore_points.py list
       restore_points.py fetch POINT FOLDER [SERVICE...]    POINT: a name, a time within a log, or `latest`
                                                            SERVICE: whose databases to restore, by default all
       restore_points.py reach SERVER...            fails unless memcached accepts a connection at each HOST:PORT
       restore_points.py finish FOLDER SERVER...    restores the fetched keys, and flushes memcached at each HOST:PORT
       restore_points.py flush SERVER...            only flushes them
"""

import json
import os
import pathlib
import sys

import backup_fetch
import backup_follow
import backup_keys
import backup_log
import backup_manifest
import backup_releases
import backup_retention
import backup_retry
import backup_save
import backup_store


def save(folder: str, why: str) -> None:
    keep_points, keep_days = int(os.environ.get("KEEP_POINTS", "0")), int(os.environ.get("KEEP_DAYS", "0"))
    while True:
        try:
            point = backup_save.save(pathlib.Path(folder), why)
            break
        except backup_save.StoreFull:
            # Otherwise no backup would succeed until an older one has expired.
            if not (keep_points and backup_retention.make_room(keep_points)):
                raise
    if point and keep_points:
        backup_retention.prune(keep_points, keep_days)


def before(folder: str, restore: str = "", *services: str) -> None:
    work = pathlib.Path(folder)
    is_next = restore and restore not in (work / "restores").read_text().splitlines()
    # `genestack restore --undo` reads the services from the reason.
    scope = f" ({', '.join(services)})" if services else ""
    backup_save.save(work, f"{backup_manifest.BEFORE_RESTORE} of {restore}{scope}" if is_next else "before an update")
    backup_releases.write(work, backup_releases.until_restored() if is_next else backup_store.configuration()["releases"])


def show() -> None:
    """Prints a line of JSON per backup, newest first."""
    for point, manifest in reversed(backup_manifest.read_all().items()):
        if isinstance(manifest, backup_manifest.Unreadable):
            print(json.dumps({"name": point, "unreadable": str(manifest)}))
            continue
        if not backup_manifest.is_own(manifest):
            print(json.dumps({"name": point, "unreadable": f"it belongs to the cloud {manifest['cloud']}"}))
            continue
        log = backup_log.parts(point) if manifest["why"] == backup_manifest.FOLLOWED else []
        print(json.dumps({"name": point, **manifest, **({"until": backup_log.time_of(log[-1])} if log else {})}))


def reach(*servers: str) -> None:
    for server in servers:
        backup_retry.memcached(server).close()


def finish(folder: str, *servers: str) -> None:
    backup_keys.restore(json.loads(pathlib.Path(folder, "keys.json").read_text()))
    releases = backup_store.configuration()["releases"]
    if backup_releases.read() != releases:
        backup_releases.write(pathlib.Path(folder), releases)
    flush(*servers)


def flush(*servers: str) -> None:
    for server in servers:
        with backup_retry.memcached(server) as connection:
            connection.sendall(b"flush_all\r\n")
            print(f"{server}: {connection.recv(64).decode().strip()}")


def main(action: str, *arguments: str) -> None:
    actions = {
        "save": save,
        "before": before,
        "follow": backup_follow.follow,
        "list": show,
        "fetch": backup_fetch.fetch,
        "reach": reach,
        "finish": finish,
        "flush": flush,
    }
    try:
        actions[action](*arguments)
    except Exception as error:
        remedy = error.remedy if isinstance(error, backup_manifest.Unreadable) else backup_store.remedy_for(error)
        if not remedy:
            raise
        sys.exit(f"{error}\n  fix: {remedy}")


if __name__ == "__main__":
    main(*sys.argv[1:])
