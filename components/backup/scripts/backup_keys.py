"""Reads and restores the Secrets with the keys that decrypt data in the databases."""

import base64
import re
import sys
import time
import urllib.error

import keys
from backup_store import configuration

# The data of a Secret, base64-encoded as in the Kubernetes API.
Data = dict[str, str]

TOKEN_KEYS = "keystone-fernet-keys"
KEK_LINE = re.compile(r"^kek\s*[=:]\s*(\S+)", re.MULTILINE)


def read_secrets() -> dict[str, Data]:
    return {name: data for name in configuration()["keys"] if (data := read_secret(name).get("data"))}


def origin() -> str | None:
    """The UID of one of the Secrets. It differs between clusters that run the same cloud."""
    uids = (read_secret(name).get("metadata", {}).get("uid") for name in configuration()["keys"])
    return next(filter(None, uids), None)


def read_secret(name: str) -> dict:
    """Empty if the Secret does not exist."""
    try:
        return keys.call(name)
    except urllib.error.HTTPError as error:
        if error.code != 404:
            raise
        return {}


def merge(name: str, restored: Data, other: Data) -> Data:
    """Keys that decrypt the restored data, and also data written with `other` where a service accepts several keys."""
    if not restored or not other:
        return restored or other
    if name == "keystone-credential-keys":
        return merge_repositories(restored, other)
    merged = {**other, **restored}
    if name == "barbican-kek" and "kek.conf" in restored and "kek.conf" in other:
        merged["kek.conf"] = merge_keks(restored["kek.conf"], other["kek.conf"])
    return merged


def merge_repositories(restored: Data, other: Data) -> Data:
    """Keeps the staged and primary keys of `other`. Rotations re-encrypt all credentials and drop the surplus."""
    missing = [restored[number] for number in sorted(restored, key=int) if restored[number] not in other.values()]
    if not missing:
        return other
    staged, *active = (other[number] for number in sorted(other, key=int))
    return {str(number): key for number, key in enumerate([staged, *missing, *active])}


def merge_keks(restored: str, other: str) -> str:
    """The restored keys come last: Barbican 2025.1 tries every `kek` line, but 2024.1 reads only the last."""
    text, other_text = (base64.b64decode(value).decode() for value in (restored, other))
    first = KEK_LINE.search(text)
    if not first:
        return restored
    added = "".join(f"kek = {kek}\n" for kek in KEK_LINE.findall(other_text) if kek not in KEK_LINE.findall(text))
    return base64.b64encode(f"{text[: first.start()]}{added}{text[first.start() :]}".encode()).decode()


def restore(secrets: dict[str, Data]) -> None:
    for name in configuration()["keys"]:
        if name not in secrets:
            continue
        found, _ = wait_for_secret(name)
        current = found.get("data") or {}
        # No database holds tokens, and those in use need the current keys.
        if name == TOKEN_KEYS and current:
            continue
        merged = merge(name, secrets[name], current)
        if merged != current:
            keys.call(name, keys.patch_of(found, {key: base64.b64decode(value) for key, value in merged.items()}))
        print(f"{name}: restored the keys from the backup")


def wait_for_secret(name: str) -> tuple[dict, dict[str, bytes]]:
    """In a new cluster, the Secrets are created while the restore runs."""
    for _ in range(300):
        try:
            return keys.read(name)
        except urllib.error.HTTPError as error:
            if error.code != 404:
                raise
        time.sleep(1)
    sys.exit(f"Secret {name} does not exist\n  fix: kubectl create secret generic {name} -n openstack, and restore again")
