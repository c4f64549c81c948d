"""Encrypts and authenticates the files of a backup with BACKUP_KEY."""

import hashlib
import hmac
import os
import pathlib
import subprocess
from typing import BinaryIO

from backup_store import CHUNK


def openssl(source: pathlib.Path, result: pathlib.Path, *options: str) -> None:
    """Encrypts or decrypts a file, and deletes the source."""
    command = ["openssl", "enc", *options, "-aes-256-ctr", "-pbkdf2", "-pass", "env:BACKUP_KEY"]
    subprocess.run([*command, "-in", source, "-out", result], check=True)
    source.unlink()


def digest(source: BinaryIO) -> str:
    found = hashlib.sha256()
    while chunk := source.read(CHUNK):
        found.update(chunk)
    return found.hexdigest()


def file_digest(path: pathlib.Path) -> str:
    with path.open("rb") as file:
        return digest(file)


def seal(text: str) -> str:
    return hmac.new(os.environb[b"BACKUP_KEY"], text.encode(), "sha256").hexdigest()


def key_id() -> str:
    return seal("key")[:12]
