"""Encrypts the files of a backup with GnuPG, and authenticates its manifest and log. All keys derive from BACKUP_KEY.

GnuPG rather than age, because the published OpenStack images have it. Format 1 used OpenSSL, and BACKUP_KEY itself for both.
"""

import functools
import hashlib
import hmac
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
from typing import BinaryIO

from backup_store import CHUNK

# How files of `openssl enc` begin.
OPENSSL_MAGIC = b"Salted__"
NO_GPG = "the image of the backup pods has no gpg\n  fix: rebuild it with `genestack images push`, or add gpg to it"


@functools.cache
def derived_key(purpose: str) -> bytes:
    """scrypt makes each guess at a weak key expensive."""
    return hashlib.scrypt(os.environb[b"BACKUP_KEY"], salt=f"genestack {purpose}".encode(), n=2**14, r=8, p=1, dklen=32)


def warnings() -> list[str]:
    """What weakens new backups. Refusing them would be worse: every update waits for one."""
    short = "the encryption key has fewer than 32 characters\n  fix: replace it, and keep the old one for older backups"
    return [
        *([short] if len(os.environb[b"BACKUP_KEY"]) < 32 else []),
        *([] if shutil.which("gpg") else [f"encrypting with OpenSSL, because {NO_GPG}"]),
    ]


def encrypt(source: pathlib.Path, result: pathlib.Path) -> None:
    """Deletes the source."""
    if shutil.which("gpg"):
        # The passphrase is stretched already, and a day's log has thousands of parts. The dump is compressed already.
        gpg(source, result, "--symmetric", "--cipher-algo=AES256", "--s2k-count=65536", "--compress-algo=none")
    else:
        openssl(source, result, "-e")
    source.unlink()


def is_openssl(source: pathlib.Path) -> bool:
    with source.open("rb") as file:
        return file.read(len(OPENSSL_MAGIC)) == OPENSSL_MAGIC


def can_decrypt(source: pathlib.Path) -> bool:
    return is_openssl(source) or shutil.which("gpg") is not None


def decrypt(source: pathlib.Path, result: pathlib.Path) -> None:
    """Deletes the source, which the caller must have authenticated."""
    if not can_decrypt(source):
        sys.exit(f"cannot decrypt the backup, because {NO_GPG}")
    if is_openssl(source):
        openssl(source, result, "-d")
    else:
        gpg(source, result, "--decrypt")
    source.unlink()


def gpg(source: pathlib.Path, result: pathlib.Path, *options: str) -> None:
    with tempfile.TemporaryDirectory() as home:
        stateless = [f"--homedir={home}", "--no-keyring", "--no-autostart", "--no-symkey-cache", "--no-random-seed-file"]
        command = ["gpg", "--batch", "--yes", "--quiet", *stateless, "--pinentry-mode=loopback", "--passphrase-fd=0"]
        passphrase = derived_key("encryption").hex().encode()
        subprocess.run([*command, "--output", result, *options, source], input=passphrase, check=True)


def openssl(source: pathlib.Path, result: pathlib.Path, direction: str) -> None:
    command = ["openssl", "enc", direction, "-aes-256-ctr", "-pbkdf2", "-pass", "env:BACKUP_KEY"]
    subprocess.run([*command, "-in", source, "-out", result], check=True)


def digest(source: BinaryIO) -> str:
    found = hashlib.sha256()
    while chunk := source.read(CHUNK):
        found.update(chunk)
    return found.hexdigest()


def file_digest(path: pathlib.Path) -> str:
    with path.open("rb") as file:
        return digest(file)


def seal(text: str, version: int = 2) -> str:
    key = os.environb[b"BACKUP_KEY"] if version == 1 else derived_key("authentication")
    return hmac.new(key, text.encode(), "sha256").hexdigest()


def key_id(version: int = 2) -> str:
    return seal("key", version)[:12]
