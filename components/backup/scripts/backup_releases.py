"""Records the release of each service's schema. During an update, the configuration is ahead of the databases.

Every cloud writes a record of its own, because clouds may share a bucket. A cloud that is alone reads the common record, which
earlier versions of this program also keep current, for example after a rollback to one of them.
"""

import json
import pathlib

from backup_crypto import seal
from backup_store import backups, configuration

FOLDER = "tables"
COMMON = f"{FOLDER}/releases.json"


def own_record() -> str:
    return f"{FOLDER}/releases-{seal('cloud ' + configuration()['cloud'])[:12]}.json"


def read() -> dict[str, str]:
    records = {file for file in backups().files(FOLDER) if file.endswith(".json")}
    is_shared = bool(records - {COMMON, own_record()})
    record = own_record() if is_shared and own_record() in records else COMMON
    if record not in records:
        return configuration()["releases"]
    with backups().open(record) as file:
        return json.load(file)


def until_restored() -> dict[str, str]:
    """A rollback's older releases apply only once their tables have been swapped in."""
    recorded = read()
    return {service: max(release, recorded.get(service, "")) for service, release in configuration()["releases"].items()}


def write(work: pathlib.Path, releases: dict[str, str]) -> None:
    file = work / "releases.json"
    file.write_text(json.dumps(releases))
    for record in (own_record(), COMMON):
        backups().write(record, file)
