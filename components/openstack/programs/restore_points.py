"""Keeps restore points: all databases of the cloud, and the keys without which they are worth nothing.

A restore point is a folder, in a volume or in a bucket of an object store. Its files are encrypted, and can be read without
this program:

    openssl enc -d -aes-256-ctr -pbkdf2 -pass file:KEY -in databases.sql.zst.enc | zstd -d

point.json comes last, and says what the others must be: without it a restore point was not finished.

Some have a log of what changed afterwards, in numbered files in a folder of their own: with it they lead to any moment since. A
file's name ends with what proves that it is the one that was written.

Usage: restore_points.py save FOLDER WHY       of what dump-databases.sh has put into FOLDER
       restore_points.py before FOLDER [RESTORE]    the same, before services change their tables, or RESTORE all data
       restore_points.py follow FOLDER         saves what follow-databases.sh puts into FOLDER, until it is stopped
       restore_points.py list
       restore_points.py fetch POINT FOLDER [SERVICE...]    POINT: a name, or a moment of a log in the same form, or
                                                            `latest`; SERVICE: whose databases return, all by default
       restore_points.py finish FOLDER SERVER...    puts the keys of a fetched point into their Secrets, and empties the
                                                    servers of the cache, HOST:PORT

CONFIGURATION says which cloud it is, and where the restore points lie. BACKUP_KEY encrypts them.
"""

import base64
import bisect
import calendar
import contextlib
import errno
import functools
import hashlib
import hmac
import json
import os
import pathlib
import shutil
import subprocess
import sys
import time
import urllib.error
from typing import BinaryIO, NoReturn

import backup_retry
import keys

CONFIGURATION = "/etc/backup/backup.json"
MANIFEST = "point.json"
# Whose releases the tables are of. The configuration is ahead of them while an update saves them.
TABLES = "tables/releases.json"
TIME = "%Y%m%dT%H%M%SZ"
# Why a restore point was made that has a log.
FOLLOWED = "to begin the log"
CHUNK = 1 << 20


class Volume:
    def __init__(self, path: str) -> None:
        self.path = pathlib.Path(path)

    def files(self, point: str = "") -> list[str]:
        return [str(file.relative_to(self.path)) for file in self.path.glob(f"{point or '*'}/*")]

    def write(self, name: str, source: pathlib.Path) -> None:
        target = self.path / name
        target.parent.mkdir(parents=True, exist_ok=True)
        with source.open("rb") as read, target.open("wb") as written:
            shutil.copyfileobj(read, written, CHUNK)
            written.flush()
            os.fsync(written.fileno())

    def open(self, name: str) -> BinaryIO:
        return (self.path / name).open("rb")

    def delete(self, point: str) -> None:
        # Without it the rest is no restore point any more, whatever comes between.
        (self.path / point / MANIFEST).unlink(missing_ok=True)
        shutil.rmtree(self.path / point, ignore_errors=True)


class Bucket:
    def __init__(self, endpoint: str, bucket: str, folder: str) -> None:
        import boto3
        import botocore.config

        # A name of its own for each bucket is more than most stores have.
        settings = botocore.config.Config(s3={"addressing_style": "path"}, connect_timeout=20)
        self.bucket = boto3.resource("s3", endpoint_url=endpoint, config=settings).Bucket(bucket)
        self.prefix = f"{folder}/"
        backup_retry.object_store(endpoint, lambda: list(self.bucket.objects.filter(Prefix=self.prefix).page_size(1).limit(1)))

    def files(self, point: str = "") -> list[str]:
        found = self.bucket.objects.filter(Prefix=self.prefix + point)
        return [one.key.removeprefix(self.prefix) for one in found]

    def write(self, name: str, source: pathlib.Path) -> None:
        self.bucket.upload_file(str(source), self.prefix + name)

    def open(self, name: str) -> BinaryIO:
        return self.bucket.Object(self.prefix + name).get()["Body"]

    def delete(self, point: str) -> None:
        self.bucket.Object(f"{self.prefix}{point}/{MANIFEST}").delete()
        self.bucket.objects.filter(Prefix=f"{self.prefix}{point}/").delete()


Store = Volume | Bucket


@functools.cache
def configuration() -> dict:
    return json.loads(pathlib.Path(CONFIGURATION).read_text())


@functools.cache
def find_store() -> Store:
    target = configuration()["target"]
    if "bucket" in target:
        return Bucket(target["endpoint"], target["bucket"], "restore-points")
    return Volume(target["path"])


@functools.cache
def find_logs() -> Store:
    """Apart from the restore points, which are listed more often, and are fewer."""
    target = configuration()["target"]
    if "bucket" in target:
        return Bucket(target["endpoint"], target["bucket"], "restore-logs")
    return Volume(f"{target['path']}/log")


def openssl(source: pathlib.Path, result: pathlib.Path, *options: str) -> None:
    """Encrypts a file, or decrypts it, and deletes the one that it was."""
    command = ["openssl", "enc", *options, "-aes-256-ctr", "-pbkdf2", "-pass", "env:BACKUP_KEY"]
    subprocess.run([*command, "-in", source, "-out", result], check=True)
    source.unlink()


def digest(source: BinaryIO) -> str:
    found = hashlib.sha256()
    while chunk := source.read(CHUNK):
        found.update(chunk)
    return found.hexdigest()


def seal(text: str) -> str:
    """What only those can write who have the key."""
    return hmac.new(os.environb[b"BACKUP_KEY"], text.encode(), "sha256").hexdigest()


def seal_of(manifest: dict) -> str:
    return seal(json.dumps(manifest, sort_keys=True))


def name_of_key() -> str:
    return seal("key")[:12]


def finished(store: Store) -> list[str]:
    """The names of all restore points, the oldest first."""
    return sorted(file.split("/")[0] for file in store.files() if file.endswith(f"/{MANIFEST}"))


def read_manifest(store: Store, point: str) -> dict:
    """What a restore point says of itself; ends the program where that cannot be right."""
    known = finished(store)
    if point not in known:
        sys.exit(f"there is no restore point {point}\n  remedy: choose one of {', '.join(known) or 'none: there are none'}")
    try:
        with store.open(f"{point}/{MANIFEST}") as file:
            manifest = json.load(file)
        written, key = manifest.pop("seal"), manifest["key"]
    except (ValueError, KeyError, TypeError, AttributeError):
        refuse_damaged(point, MANIFEST)
    if key != name_of_key():
        remedy = f"put the key that it was made with into the Secret {configuration()['keySecret']}"
        sys.exit(f"restore point {point} was encrypted with another key\n  remedy: {remedy}")
    if not hmac.compare_digest(written, seal_of(manifest)):
        refuse_damaged(point, MANIFEST)
    return manifest


def refuse_damaged(point: str, file: str) -> NoReturn:
    sys.exit(f"restore point {point} is damaged: {file} is not what was written\n  remedy: choose another one")


def before(folder: str, restore: str = "") -> None:
    work = pathlib.Path(folder)
    is_next = restore and restore not in (work / "restores").read_text().splitlines()
    save(folder, f"before the restore of {restore}" if is_next else "before an update")
    releases = work / "releases.json"
    releases.write_text(json.dumps(configuration()["releases"]))
    find_store().write(TABLES, releases)


def save(folder: str, why: str) -> str | None:
    """Returns the name of the restore point."""
    work = pathlib.Path(folder)
    databases = dict(line.split("\t") for line in (work / "databases.tsv").read_text().splitlines())
    if not databases:
        print("there are no databases yet, and nothing to save")
        return None
    store = find_store()
    secrets = read_secrets()
    (work / "keys.json").write_text(json.dumps(secrets))
    files = {}
    for name in ["databases.sql.zst", "keys.json"]:
        encrypted = work / f"{name}.enc"
        openssl(work / name, encrypted, "-e")
        with encrypted.open("rb") as file:
            files[encrypted.name] = digest(file)
    manifest = {
        "cloud": configuration()["cloud"],
        "why": why,
        "releases": read_tables(store),
        "databases": {name: int(size) for name, size in databases.items()},
        "files": files,
        "key": name_of_key(),
    }
    point = free_name(store)
    try:
        for name in files:
            store.write(f"{point}/{name}", work / name)
        check_files(store, point, files)
        (work / MANIFEST).write_text(json.dumps({**manifest, "seal": seal_of(manifest)}))
        store.write(f"{point}/{MANIFEST}", work / MANIFEST)
    except BaseException:
        # Where that fails as well, it goes a day later.
        with contextlib.suppress(Exception):
            store.delete(point)
        raise
    size = sum((work / name).stat().st_size for name in files)
    print(f"{point}: {len(databases)} databases and {len(secrets)} Secrets in {size / 1e6:.1f} MB, read back and complete", flush=True)
    delete_old(store)
    return point


def follow(folder: str) -> None:
    while True:
        for copy in sorted(pathlib.Path(folder).glob("*Z")):
            try:
                save_with_log(copy)
            finally:
                # Whoever writes it begins anew.
                shutil.rmtree(copy)
        time.sleep(1)


def save_with_log(copy: pathlib.Path) -> None:
    """Until another copy takes its place, or other keys are needed to read what comes, or its log is a day long."""
    secrets = read_secrets()
    point = save(str(copy), FOLLOWED)
    for saved in copy.glob("*.enc"):
        saved.unlink()
    while secrets == read_secrets() and not is_older(point, 1):
        parts = sorted(copy.glob("*-*.sql.zst"))
        for part in parts:
            name = f"{point}/{part.name.removesuffix('.sql.zst')}"
            encrypted = part.with_suffix(".enc")
            openssl(part, encrypted, "-e")
            find_logs().write(f"{name}-{seal_of_part(name, encrypted)}", encrypted)
            encrypted.unlink()
        if not parts and len(list(copy.parent.glob("*Z"))) > 1:
            return
        time.sleep(10)


def seal_of_part(name: str, encrypted: pathlib.Path) -> str:
    with encrypted.open("rb") as file:
        return seal(f"{name} {digest(file)}")[:32]


def read_tables(store: Store) -> dict:
    if TABLES not in store.files():
        return configuration()["releases"]
    with store.open(TABLES) as file:
        return json.load(file)


def read_secrets() -> dict[str, dict[str, str]]:
    return {name: data for name in configuration()["keys"] if (data := read_secret(name))}


def read_secret(name: str) -> dict[str, str]:
    """As Kubernetes encodes it; empty where there is none."""
    try:
        return keys.call(name).get("data") or {}
    except urllib.error.HTTPError as error:
        if error.code != 404:
            raise
        return {}


def free_name(store: Store) -> str:
    taken = {file.split("/")[0] for file in store.files()}
    while (name := time.strftime(TIME, time.gmtime())) in taken:
        time.sleep(1)
    return name


def check_files(store: Store, point: str, files: dict[str, str]) -> None:
    for name, expected in files.items():
        with store.open(f"{point}/{name}") as file:
            if digest(file) != expected:
                refuse_damaged(point, name)


def delete_old(store: Store) -> None:
    """What is neither among the newest nor young, and what an interrupted program has left a day ago."""
    if "KEEP_POINTS" not in os.environ:
        return
    points, days = int(os.environ["KEEP_POINTS"]), int(os.environ["KEEP_DAYS"])
    all_finished = finished(store)
    unfinished = {file.split("/")[0] for file in store.files()} - set(all_finished)
    old = [point for point in all_finished[:-points] if is_older(point, days)]
    for point in [*old, *(point for point in unfinished if is_older(point, 1))]:
        store.delete(point)
        find_logs().delete(point)
        print(f"{point}: deleted")


def is_older(point: str, days: int) -> bool:
    try:
        made = calendar.timegm(time.strptime(point, TIME))
    except ValueError:
        return False  # It is somebody else's.
    return time.time() - made > days * 86400


def show() -> None:
    """A line of JSON for each, the newest first."""
    store = find_store()
    for point in reversed(finished(store)):
        manifest = read_manifest(store, point)
        log = read_log(point) if manifest["why"] == FOLLOWED else []
        print(json.dumps({"name": point, **manifest, **({"until": time_of(log[-1])} if log else {})}))


def read_log(point: str) -> list[str]:
    """Its parts, in their order."""
    return sorted(find_logs().files(point))


def time_of(part: str) -> str:
    """When all was in it that had been written."""
    return part.split("-")[1]


def fetch(asked: str, folder: str, *services: str) -> None:
    store = find_store()
    point, log = choose(store, asked)
    manifest = read_manifest(store, point)
    check_use(point, manifest, services)
    for name, expected in manifest["files"].items():
        encrypted = pathlib.Path(folder, name)
        with store.open(f"{point}/{name}") as source, encrypted.open("wb") as result:
            shutil.copyfileobj(source, result, CHUNK)
        with encrypted.open("rb") as file:
            if digest(file) != expected:
                refuse_damaged(point, name)
        openssl(encrypted, encrypted.with_suffix(""), "-d")
    if services:
        forget_others(pathlib.Path(folder, "keys.json"), services)
    if log:
        fetch_log(point, log, pathlib.Path(folder))
        pathlib.Path(folder, "log-end").write_text(asked)
    print(f"{point}: is what was written{f', with its log until {min(asked, time_of(log[-1]))}' if log else ''}")


def choose(store: Store, asked: str) -> tuple[str, list[str]]:
    """A restore point, and the parts of its log that lead from there to what is asked for."""
    points = finished(store)
    if asked in points:
        return asked, []
    end = asked
    for point in reversed(points):
        if asked != "latest" and point > asked:
            continue
        why = read_manifest(store, point)["why"]
        # What was saved because something was to be restored is not what the cloud had last.
        if why.startswith("before the restore"):
            continue
        if end == "latest":
            end = point
        log = read_log(point) if why == FOLLOWED else []
        if log and time_of(log[-1]) >= end:
            # What comes after it in the last part is left out where that is loaded.
            return point, log if asked == "latest" else log[: bisect.bisect_left([*map(time_of, log)], asked) + 1]
        if log:
            break
    if end == "latest":
        sys.exit("there is no restore point yet\n  remedy: genestack backup")
    return end, []


def fetch_log(point: str, log: list[str], folder: pathlib.Path) -> None:
    """In one file, for zstd reads several that follow each other."""
    encrypted, part = folder / "part.enc", folder / "part"
    with (folder / "log.sql.zst").open("wb") as result:
        for number, file in enumerate(log, 1):
            with find_logs().open(file) as source, encrypted.open("wb") as copy:
                shutil.copyfileobj(source, copy, CHUNK)
            name, _, written = file.rpartition("-")
            if not name.startswith(f"{point}/{number:06}-") or seal_of_part(name, encrypted) != written:
                refuse_damaged(point, f"part {number} of its log")
            openssl(encrypted, part, "-d")
            with part.open("rb") as source:
                shutil.copyfileobj(source, result, CHUNK)


def forget_others(keys_file: pathlib.Path, services: tuple[str, ...]) -> None:
    """Leaves only the Secrets of these services, which are named after them."""
    secrets = json.loads(keys_file.read_text())
    kept = {name: data for name, data in secrets.items() if name.startswith(tuple(f"{one}-" for one in services))}
    keys_file.write_text(json.dumps(kept))


def check_use(point: str, manifest: dict, services: tuple[str, ...]) -> None:
    """Refuses data that this cloud cannot use."""
    cloud, today = configuration()["cloud"], configuration()["releases"]
    if manifest["cloud"] != cloud:
        remedy = f"choose another one; or set genestack:domain to {manifest['cloud']}, if this cloud is to be that one"
        sys.exit(f"restore point {point} is of the cloud {manifest['cloud']}, and this is {cloud}\n  remedy: {remedy}")
    missing = [service for service in services if service not in manifest["databases"]]
    if missing:
        sys.exit(f"restore point {point} has no database of {', '.join(missing)}\n  remedy: choose a newer one")
    newer = [
        f"genestack:{service}.release to {then}"
        for service, then in manifest["releases"].items()
        if service in today and (not services or service in services) and then > today[service]
    ]
    if newer:
        sys.exit(f"restore point {point} has tables of newer releases\n  remedy: set {', '.join(newer)}")


def finish(folder: str, *servers: str) -> None:
    put_keys(folder)
    for server in servers:
        with backup_retry.memcached(server) as connection:
            connection.sendall(b"flush_all\r\n")
            print(f"{server}: {connection.recv(64).decode().strip()}")


def put_keys(folder: str) -> None:
    secrets = json.loads(pathlib.Path(folder, "keys.json").read_text())
    for name in configuration()["keys"]:
        if name not in secrets:
            continue
        data = {key: base64.b64decode(value) for key, value in secrets[name].items()}
        found, today = wait_for_secret(name)
        if today != data:
            keys.call(name, keys.patch_of(found, data))
        print(f"{name}: has the keys of the restore point")


def wait_for_secret(name: str) -> tuple[dict, dict[str, bytes]]:
    """In a new cluster the Secrets are made meanwhile."""
    for _ in range(300):
        try:
            return keys.read(name)
        except urllib.error.HTTPError as error:
            if error.code != 404:
                raise
        time.sleep(1)
    sys.exit(f"there is no Secret {name}")


def main(action: str, *arguments: str) -> None:
    actions = {"save": save, "before": before, "follow": follow, "list": show, "fetch": fetch, "finish": finish}
    try:
        actions[action](*arguments)
    except Exception as error:
        is_of_store = isinstance(error, OSError) or type(error).__module__.startswith("botocore.")
        if not is_of_store or isinstance(error, urllib.error.URLError):
            raise
        remedy = "check genestack:backup.target, and its Secret"
        if getattr(error, "errno", None) == errno.ENOSPC:
            remedy = "set genestack:backup.target to a larger size; or keep fewer, with genestack:backup.keep"
        sys.exit(f"{error}\n  remedy: {remedy}")


if __name__ == "__main__":
    main(*sys.argv[1:])
