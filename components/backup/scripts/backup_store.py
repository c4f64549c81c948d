"""The volume or S3 bucket that holds the backups. File names have the form FOLDER/FILE."""

import errno
import functools
import json
import os
import pathlib
import secrets
import shutil
import urllib.error
from typing import BinaryIO

import backup_retry

CONFIGURATION = "/etc/backup/backup.json"
FULL_REMEDY = "set genestack:backup.target to a larger size; or keep fewer backups with genestack:backup.keep"
CHUNK = 1 << 20


class Volume:
    def __init__(self, path: str) -> None:
        self.path = pathlib.Path(path)

    def files(self, folder: str = "") -> list[str]:
        return [str(file.relative_to(self.path)) for file in self.path.glob(f"{folder or '*'}/*")]

    def reserve(self, folder: str) -> bool:
        """Whether the folder is new, and now belongs to the caller."""
        try:
            (self.path / folder).mkdir(parents=True)
        except FileExistsError:
            return False
        return True

    def write(self, name: str, source: pathlib.Path) -> None:
        target = self.path / name
        target.parent.mkdir(parents=True, exist_ok=True)
        partial = target.with_name(f"{target.name}.partial")
        with source.open("rb") as read, partial.open("wb") as written:
            shutil.copyfileobj(read, written, CHUNK)
            written.flush()
            os.fsync(written.fileno())
        partial.replace(target)

    def open(self, name: str) -> BinaryIO:
        return (self.path / name).open("rb")

    def delete(self, name: str) -> None:
        (self.path / name).unlink(missing_ok=True)

    def delete_folder(self, folder: str) -> None:
        if (self.path / folder).exists():
            shutil.rmtree(self.path / folder)


class Bucket:
    def __init__(self, target: dict[str, str], prefix: str) -> None:
        import boto3
        import botocore.config

        # Most stores have no DNS record per bucket.
        settings = botocore.config.Config(s3={"addressing_style": "path"}, connect_timeout=20)
        ca = target["ca"] if os.path.exists(target["ca"]) else None
        self.client = boto3.client("s3", endpoint_url=target["endpoint"], config=settings, verify=ca)
        self.bucket = target["bucket"]
        self.prefix = f"{prefix}/"
        backup_retry.object_store(
            target["endpoint"], lambda: self.client.list_objects(Bucket=self.bucket, Prefix=self.prefix, MaxKeys=1)
        )

    def files(self, folder: str = "") -> list[str]:
        prefix = f"{self.prefix}{folder}/" if folder else self.prefix
        pages = self.client.get_paginator("list_objects").paginate(Bucket=self.bucket, Prefix=prefix)
        return [entry["Key"].removeprefix(self.prefix) for page in pages for entry in page.get("Contents", [])]

    def reserve(self, folder: str) -> bool:
        """Not every store has conditional writes. Of two clouds that race for a name, at least one sees the other's marker."""
        if self.files(folder):
            return False
        marker = f"{folder}/reserved-{secrets.token_hex(8)}"
        self.client.put_object(Bucket=self.bucket, Key=self.prefix + marker, Body=b"")
        return set(self.files(folder)) <= {marker}

    def write(self, name: str, source: pathlib.Path) -> None:
        self.client.upload_file(str(source), self.bucket, self.prefix + name)

    def open(self, name: str) -> BinaryIO:
        return self.client.get_object(Bucket=self.bucket, Key=self.prefix + name)["Body"]

    def delete(self, name: str) -> None:
        self.client.delete_object(Bucket=self.bucket, Key=self.prefix + name)

    def delete_folder(self, folder: str) -> None:
        # botocore 1.36 and later send DeleteObjects without Content-MD5, which some stores reject.
        for name in self.files(folder):
            self.delete(name)


Store = Volume | Bucket


@functools.cache
def configuration() -> dict:
    return json.loads(pathlib.Path(CONFIGURATION).read_text())


@functools.cache
def backups() -> Store:
    target = configuration()["target"]
    return Bucket(target, "restore-points") if "bucket" in target else Volume(target["path"])


@functools.cache
def logs() -> Store:
    """Separate from the backups, which are fewer and listed more often."""
    target = configuration()["target"]
    return Bucket(target, "restore-logs") if "bucket" in target else Volume(f"{target['path']}/log")


def download(store: Store, name: str, target: pathlib.Path) -> None:
    with store.open(name) as source, target.open("wb") as result:
        shutil.copyfileobj(source, result, CHUNK)


def remedy_for(error: Exception) -> str | None:
    """None unless the error comes from the store."""
    if getattr(error, "errno", None) == errno.ENOSPC:
        return FULL_REMEDY
    if "CERTIFICATE_VERIFY_FAILED" in str(error) and type(error).__module__.startswith("botocore."):
        return "add the store's CA certificate as ca.crt to the Secret of genestack:backup.target"
    is_file_error = isinstance(error, OSError) and not isinstance(error, urllib.error.URLError)
    if is_file_error or type(error).__module__.startswith(("boto3.", "botocore.")):
        return "check genestack:backup.target, and its Secret"
    return None
