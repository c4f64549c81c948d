"""Uploads what dump-databases.sh has written, together with the keys, as a backup."""

import contextlib
import errno
import json
import pathlib
import sys
import time

import backup_crypto
import backup_keys
import backup_manifest
import backup_releases
from backup_crypto import digest, file_digest
from backup_keys import Data
from backup_store import backups, configuration, download


class StoreFull(OSError):
    """Unlike a full disk of the node, this is resolved by deleting backups."""


def save(work: pathlib.Path, why: str) -> str | None:
    """Returns the name of the backup. Can be called again after a failure."""
    listing = work / "databases.tsv"
    databases = read_table(listing)
    if not databases:
        print("there are no databases to back up yet")
        return None
    secrets = with_lost_keys(backup_keys.read_secrets(), work)
    (work / "keys.json").write_text(json.dumps(secrets))
    files = {f"{name}.enc": encrypt(work / name) for name in ["databases.sql.zst", "keys.json"]}
    manifest = {
        "cloud": configuration()["cloud"],
        "why": why,
        "releases": backup_releases.read(),
        "databases": {name: int(size) for name, size in databases.items()},
        "schemas": read_table(work / "schemas.tsv"),
        "origin": backup_keys.origin(),
        "files": files,
    }
    try:
        # The listing is written just before the dump takes its snapshot.
        point = store(work, manifest, int(listing.stat().st_mtime))
    except OSError as error:
        if error.errno == errno.ENOSPC:
            raise StoreFull(*error.args) from error
        raise
    size = sum((work / name).stat().st_size for name in files)
    print(f"{point}: {len(databases)} databases and {len(secrets)} Secrets in {size / 1e6:.1f} MB, read back and complete", flush=True)
    for warning in backup_crypto.warnings():
        print(f"Warning: {warning}", file=sys.stderr)
    return point


def store(work: pathlib.Path, manifest: dict, seconds: int) -> str:
    point = reserve_name(seconds)
    try:
        for name, expected in manifest["files"].items():
            upload(point, work / name, expected)
        backup_manifest.write(point, manifest, work)
    except BaseException:
        # If this fails too, retention deletes the leftovers a day later.
        with contextlib.suppress(Exception):
            backups().delete_folder(point)
        raise
    return point


def with_lost_keys(secrets: dict[str, Data], work: pathlib.Path) -> dict[str, Data]:
    """Copies a deleted Secret from the previous backup. Retention would otherwise delete its last copy."""
    lost = [name for name in configuration()["keys"] if name not in secrets]
    previous = previous_keys(work) if lost else {}
    copied = {name: previous[name] for name in lost if name in previous}
    for name in copied:
        print(
            f"Warning: the Secret {name} is missing or empty, so its keys are copied from the previous backup\n"
            "  fix: see docs/operate/backups.md#recover-a-lost-key",
            file=sys.stderr,
        )
    return {**secrets, **copied}


def previous_keys(work: pathlib.Path) -> dict[str, Data]:
    """From the newest backup whose keys are intact and readable."""
    encrypted, plain = work / "previous-keys.enc", work / "previous-keys"
    for point, manifest in reversed(backup_manifest.read_all().items()):
        if not backup_manifest.is_own(manifest):
            continue
        download(backups(), f"{point}/keys.json.enc", encrypted)
        if file_digest(encrypted) == manifest["files"]["keys.json.enc"] and backup_crypto.can_decrypt(encrypted):
            backup_crypto.decrypt(encrypted, plain)
            return json.loads(plain.read_text())
    return {}


def read_table(file: pathlib.Path) -> dict[str, str]:
    return dict(line.split("\t") for line in file.read_text().splitlines())


def encrypt(file: pathlib.Path) -> str:
    """Returns the digest of the encrypted file, which an earlier attempt may have written."""
    encrypted = file.with_name(f"{file.name}.enc")
    if file.exists():
        backup_crypto.encrypt(file, encrypted)
    return file_digest(encrypted)


def reserve_name(seconds: int) -> str:
    while not backups().reserve(name := time.strftime(backup_manifest.TIME, time.gmtime(seconds))):
        seconds += 1
    return name


def upload(point: str, file: pathlib.Path, expected: str) -> None:
    backups().write(f"{point}/{file.name}", file)
    with backups().open(f"{point}/{file.name}") as stored:
        if digest(stored) != expected:
            raise backup_manifest.Damaged(point, file.name)
