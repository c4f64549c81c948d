"""Stores the log of a backup: the changes to the databases and keys since its dump.

    POINT/NUMBER-TIME-SEAL              a part of the binary log, which is complete up to TIME
    keys-POINT/TIME-MICROSECONDS-SEAL   all keys, when a change was noticed at TIME
"""

import json
import pathlib
import shutil
import time

from backup_crypto import decrypt, encrypt, file_digest, seal
from backup_keys import Data
from backup_manifest import TIME, Damaged
from backup_store import download, logs


def seal_of(name: str, encrypted: pathlib.Path, version: int = 2) -> str:
    return seal(f"{name} {file_digest(encrypted)}", version)[:32]


def upload(name: str, encrypted: pathlib.Path) -> None:
    logs().write(f"{name}-{seal_of(name, encrypted)}", encrypted)
    encrypted.unlink()


def upload_parts(point: str, folder: pathlib.Path) -> None:
    """A part stays on disk encrypted until it is uploaded, so a retry writes the same object."""
    for part in sorted(folder.glob("[0-9]*.sql.zst")):
        encrypt(part, folder / part.name.replace(".sql.zst", ".enc"))
    for encrypted in sorted(folder.glob("[0-9]*.enc")):
        upload(f"{point}/{encrypted.stem}", encrypted)


def upload_keys(point: str, secrets: dict[str, Data], work: pathlib.Path) -> None:
    plain, encrypted = work / "new-keys", work / "new-keys.enc"
    plain.write_text(json.dumps(secrets))
    encrypt(plain, encrypted)
    # Changes within one second must sort by time too.
    seconds, microseconds = divmod(time.time_ns() // 1000, 1_000_000)
    upload(f"keys-{point}/{time.strftime(TIME, time.gmtime(seconds))}-{microseconds:06}", encrypted)


def parts(point: str) -> list[str]:
    return sorted(logs().files(point))


def time_of(part: str) -> str:
    return part.split("-")[1]


def fetch_file(point: str, file: str, description: str, work: pathlib.Path) -> pathlib.Path:
    encrypted, plain = work / "part.enc", work / "part"
    download(logs(), file, encrypted)
    name, _, written = file.rpartition("-")
    if all(seal_of(name, encrypted, version) != written for version in (2, 1)):
        raise Damaged(point, description)
    decrypt(encrypted, plain)
    return plain


def fetch_parts(point: str, files: list[str], work: pathlib.Path) -> None:
    """Into one file: zstd reads concatenated frames."""
    with (work / "log.sql.zst").open("wb") as result:
        for number, file in enumerate(files, 1):
            description = f"part {number} of its log"
            if not file.startswith(f"{point}/{number:06}-"):
                raise Damaged(point, description)
            with fetch_file(point, file, description, work).open("rb") as part:
                shutil.copyfileobj(part, result)


def fetch_keys(point: str, work: pathlib.Path) -> list[tuple[str, dict[str, Data]]]:
    """Each time with the keys of that time, oldest first."""
    return [
        (file.split("/")[1].split("-")[0], json.loads(fetch_file(point, file, "a key in its log", work).read_text()))
        for file in sorted(logs().files(f"keys-{point}"))
    ]


def delete(point: str) -> None:
    logs().delete_folder(point)
    logs().delete_folder(f"keys-{point}")
