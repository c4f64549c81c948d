"""Deletes the expired backups of this cloud, and what interrupted backups left behind a day or more ago."""

import calendar
import re
import sys
import time

import backup_log
import backup_manifest
from backup_store import FULL_REMEDY, backups, remedy_for

# A full volume keeps this many of the newest backups.
FEWEST = 3


def prune(keep_points: int, keep_days: int) -> None:
    """A failure is only a warning, because the credentials may not be allowed to delete."""
    try:
        for point in expired(keep_points, keep_days):
            delete(point)
    except Exception as error:
        if not remedy_for(error):
            raise
        remedy = "allow the credentials to delete objects, or expire backups with a lifecycle rule of the bucket"
        print(f"Warning: cannot delete expired backups: {error}\n  fix: {remedy}", file=sys.stderr)


def make_room(keep_points: int) -> bool:
    """Deletes the oldest backup of a full volume, even before it expires. False if no more may go."""
    candidates = expired(min(keep_points, FEWEST), 0)
    if candidates:
        print(f"Warning: the backup volume is full\n  fix: {FULL_REMEDY}", file=sys.stderr)
        delete(min(candidates))
    return bool(candidates)


def delete(point: str) -> None:
    # The manifest goes first, so that an interruption leaves an unfinished backup rather than a damaged one.
    backups().delete(f"{point}/{backup_manifest.MANIFEST}")
    backup_log.delete(point)
    backups().delete_folder(point)
    print(f"{point}: deleted")


def expired(keep_points: int, keep_days: int) -> list[str]:
    folders = {file.split("/")[0] for file in backups().files()}
    manifests = backup_manifest.read_all()
    own = {point: manifest for point, manifest in manifests.items() if backup_manifest.is_own(manifest)}
    with_log = [point for point, manifest in own.items() if manifest["why"] == backup_manifest.FOLLOWED]
    old = [point for point in list(own)[:-keep_points] if is_older(point, keep_days)]
    # The current binary log is useless without its dump.
    needed = with_log[-1:]
    # An interrupted restore can have replaced the data but not yet the keys, and fetches its backup again.
    for moment in restored_moments([manifest for point, manifest in own.items() if point not in old]):
        needed += [moment] if moment in own else [point for point in with_log if point <= moment][-1:]
    unfinished = [point for point in folders - set(manifests) if is_older(point, 1)]
    return [*(point for point in old if point not in needed), *unfinished]


def restored_moments(manifests: list[dict]) -> list[str]:
    """A backup taken before a restore names what was restored: a backup, or a time within a log."""
    matches = [re.match(rf"{backup_manifest.BEFORE_RESTORE} of (\S+)", manifest["why"]) for manifest in manifests]
    return [match[1] for match in matches if match]


def is_older(point: str, days: int) -> bool:
    try:
        created = calendar.timegm(time.strptime(point, backup_manifest.TIME))
    except ValueError:
        return False  # The folder is not a backup.
    return time.time() - created > days * 86400
