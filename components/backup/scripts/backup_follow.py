"""Uploads the dumps and log parts that follow-databases.sh writes.

Nothing is discarded after a failure, and the progress is kept on disk, so the log survives an outage of the store and a restart of
this container. A log continues until the dump of the next one is in the store.
"""

import concurrent.futures
import contextlib
import os
import pathlib
import shutil
import sys
import time
from collections.abc import Iterator

import backup_keys
import backup_log
import backup_manifest
import backup_save
import backup_store

INTERVAL_SECONDS = 10
# In the folder of a dump: the name of its backup, once that is in the store.
POINT = "point"


@contextlib.contextmanager
def retried_later(action: str) -> Iterator[None]:
    try:
        yield
    except Exception as error:  # noqa: BLE001 - a restart would not help, and readiness reports the failure
        print(f"Cannot {action}, will retry: {error}", file=sys.stderr, flush=True)


def upload_dump(copy: pathlib.Path) -> None:
    with retried_later("upload the dump"):
        point = backup_save.save(copy, backup_manifest.FOLLOWED)
        (copy / f"{POINT}.partial").write_text(point)
        (copy / f"{POINT}.partial").replace(copy / POINT)
        (copy / "databases.sql.zst.enc").unlink()


class Follower:
    def __init__(self, folder: pathlib.Path) -> None:
        self.folder = folder
        # A dump takes minutes to upload, and the current log must not wait for it.
        self.uploader = concurrent.futures.ThreadPoolExecutor(1)
        self.upload: concurrent.futures.Future | None = None
        self.logged_keys: dict[str, dict[str, backup_keys.Data]] = {}

    def step(self) -> None:
        is_idle = self.upload is None or self.upload.done()
        copies = sorted(self.folder.glob("*Z"))
        stored = [copy for copy in copies if (copy / POINT).exists()]
        if is_idle and copies and copies[-1] not in stored:
            self.upload = self.uploader.submit(upload_dump, copies[-1])
        for copy in stored:
            self.upload_log(copy)
        if is_idle:
            # Deleting its folder ends a log in follow-databases.sh.
            for copy in set(copies) - {*copies[-1:], *stored[-1:]}:
                shutil.rmtree(copy)

    def upload_log(self, copy: pathlib.Path) -> None:
        point = (copy / POINT).read_text()
        read_at = (copy / "read").stat().st_mtime
        try:
            secrets = backup_keys.read_secrets()
            if secrets != self.logged_keys.get(point):
                backup_log.upload_keys(point, secrets, copy)
                self.logged_keys[point] = secrets
        finally:
            # Keys rarely change, so the parts are worth saving while the Kubernetes API is down.
            backup_log.upload_parts(point, copy)
        # The readiness probe checks the age of this file.
        saved = self.folder / "saved"
        if read_at > saved.stat().st_mtime:
            os.utime(saved, (read_at, read_at))


def follow(folder: str) -> None:
    # boto3 cannot create clients in several threads at once.
    backup_store.backups()
    backup_store.logs()
    follower = Follower(pathlib.Path(folder))
    while True:
        with retried_later("upload the log"):
            follower.step()
        time.sleep(INTERVAL_SECONDS)
