"""Selects a backup, and downloads, verifies and decrypts it for restore-databases.sh."""

import bisect
import json
import pathlib
import sys

import backup_keys
import backup_log
import backup_manifest
from backup_crypto import decrypt, file_digest
from backup_keys import Data
from backup_manifest import Damaged, Unreadable
from backup_store import backups, configuration, download

Manifests = dict[str, dict | Unreadable]
# A backup, and the parts of its log to replay.
Choice = tuple[str, list[str]]


def fetch(asked: str, folder: str, *services: str) -> None:
    work = pathlib.Path(folder)
    point, log = choose(asked)
    manifest = backup_manifest.read(point)
    check_use(point, manifest, services)
    for name, expected in manifest["files"].items():
        download(backups(), f"{point}/{name}", work / name)
        if file_digest(work / name) != expected:
            raise Damaged(point, name)
        decrypt(work / name, (work / name).with_suffix(""))
    secrets = json.loads((work / "keys.json").read_text())
    if log:
        backup_log.fetch_parts(point, log, work)
        (work / "log-end").write_text(asked)
        secrets = with_logged_keys(secrets, backup_log.fetch_keys(point, work), asked)
    if services:
        prefixes = tuple(f"{service}-" for service in services)
        secrets = {name: data for name, data in secrets.items() if name.startswith(prefixes)}
    (work / "keys.json").write_text(json.dumps(secrets))
    print(f"{point}: verified{f', with its log until {min(asked, backup_log.time_of(log[-1]))}' if log else ''}")


def choose(asked: str) -> Choice:
    manifests = backup_manifest.read_all()
    if asked in manifests:
        return asked, []
    # A backup taken before a restore holds the data that somebody wanted to replace.
    logs = {
        point: backup_log.parts(point) if manifest["why"] == backup_manifest.FOLLOWED else []
        for point, manifest in manifests.items()
        if backup_manifest.is_own(manifest) and not manifest["why"].startswith(backup_manifest.BEFORE_RESTORE)
    }
    if asked == "latest":
        return choose_latest(manifests, logs)
    for point, log in reversed(logs.items()):
        times = [backup_log.time_of(part) for part in log]
        if log and point <= asked <= times[-1]:
            # The replay stops within the last part.
            return point, log[: bisect.bisect_left(times, asked) + 1]
    known = ", ".join(point for point, manifest in manifests.items() if backup_manifest.is_own(manifest))
    sys.exit(f"backup {asked} does not exist\n  fix: choose one of {known or 'the backups, but there are none'}")


def choose_latest(manifests: Manifests, logs: dict[str, list[str]]) -> Choice:
    if not logs:
        # Most likely the key or the domain is wrong, which the checks of that backup report.
        others = [point for point, manifest in manifests.items() if not backup_manifest.is_own(manifest)]
        if others:
            return others[-1], []
        sys.exit("there is no backup yet\n  fix: genestack backup")
    end, point = max((backup_log.time_of(log[-1]) if log else point, point) for point, log in logs.items())
    for name, manifest in manifests.items():
        # Falling back silently would lose more data than the user expects.
        if name > end and isinstance(manifest, Damaged):
            sys.exit(f"{manifest}\n  fix: restore {end}, the latest readable state, or take a new backup")
    return point, logs[point]


def with_logged_keys(dumped: dict[str, Data], logged: list[tuple[str, dict[str, Data]]], asked: str) -> dict[str, Data]:
    """Prefers the keys of the requested moment. Later ones are added, because a change is noticed some seconds late."""
    secrets = dict(dumped)
    for time, changed in logged:
        for name, data in changed.items():
            known = secrets.get(name, {})
            secrets[name] = backup_keys.merge(name, data, known) if time <= asked else backup_keys.merge(name, known, data)
    return secrets


def check_use(point: str, manifest: dict, services: tuple[str, ...]) -> None:
    """Refuses data that this cloud cannot use."""
    cloud, today = configuration()["cloud"], configuration()["releases"]
    if manifest["cloud"] != cloud:
        remedy = f"choose another one; or set genestack:domain to {manifest['cloud']}, to restore that cloud here"
        sys.exit(f"backup {point} belongs to the cloud {manifest['cloud']}, not to {cloud}\n  fix: {remedy}")
    missing = [service for service in services if service not in manifest["databases"]]
    if missing:
        sys.exit(f"backup {point} has no database for {', '.join(missing)}\n  fix: choose a newer one")
    newer = [
        f"genestack:{service}.release to {then}"
        for service, then in manifest["releases"].items()
        if service in today and (not services or service in services) and then > today[service]
    ]
    if newer:
        sys.exit(f"backup {point} has database schemas of newer releases\n  fix: set {', '.join(newer)}")
