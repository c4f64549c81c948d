"""Reads and writes point.json, which describes a backup. It is written last: a folder without it is an unfinished backup."""

import hmac
import json
import pathlib

from backup_crypto import key_id, seal
from backup_store import backups, configuration

MANIFEST = "point.json"
# The format of a backup's name.
TIME = "%Y%m%dT%H%M%SZ"
# Reasons for a backup. Stored manifests hold these texts.
FOLLOWED = "to begin the log"
BEFORE_RESTORE = "before the restore"


class Unreadable(Exception):
    remedy: str


class Damaged(Unreadable):
    def __init__(self, point: str, file: str) -> None:
        super().__init__(f"backup {point} is damaged: {file} failed verification")
        self.remedy = "choose another one"


class OtherKey(Unreadable):
    def __init__(self, point: str) -> None:
        super().__init__(f"backup {point} was encrypted with another key")
        self.remedy = f"put its original key in the Secret {configuration()['keySecret']}"


def seal_of(manifest: dict) -> str:
    return seal(json.dumps(manifest, sort_keys=True), format_of(manifest))


def format_of(manifest: dict) -> int:
    return manifest.get("format", 1)


def write(point: str, manifest: dict, work: pathlib.Path) -> None:
    keyed = {**manifest, "format": 2, "name": point, "key": key_id()}
    (work / MANIFEST).write_text(json.dumps({**keyed, "seal": seal_of(keyed)}))
    backups().write(f"{point}/{MANIFEST}", work / MANIFEST)


def read(point: str) -> dict:
    with backups().open(f"{point}/{MANIFEST}") as file:
        content = file.read()
    try:
        manifest = json.loads(content)
        written, key = manifest.pop("seal"), manifest["key"]
        is_authentic = hmac.compare_digest(written, seal_of(manifest))
    except (ValueError, KeyError, TypeError, AttributeError):
        raise Damaged(point, MANIFEST) from None
    if key != key_id(format_of(manifest)):
        raise OtherKey(point)
    # Under a later name, an old backup would pass for the latest. Format 1 does not record the name.
    if not is_authentic or manifest.get("name", point) != point:
        raise Damaged(point, MANIFEST)
    return manifest


def finished() -> list[str]:
    """The names of all backups in the store, oldest first."""
    return sorted(file.split("/")[0] for file in backups().files() if file.endswith(f"/{MANIFEST}"))


def read_all() -> dict[str, dict | Unreadable]:
    """By name, oldest first."""
    manifests: dict[str, dict | Unreadable] = {}
    for point in finished():
        try:
            manifests[point] = read(point)
        except Unreadable as error:
            manifests[point] = error
    return manifests


def is_own(manifest: dict | Unreadable) -> bool:
    """Clouds that share a bucket differ in their domain or their key."""
    return isinstance(manifest, dict) and manifest["cloud"] == configuration()["cloud"]
