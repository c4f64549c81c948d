"""Tests that each Ceph user can connect and use its pools. Prints one line per problem: CAUSE; fix: REMEDY

Usage: ceph_check.py FILE    see checkInput in pools.ts
"""

import contextlib
import json
import pathlib
import sys
from collections.abc import Iterator
from typing import Any

import rados

# Long enough for a network plugin to admit a new pod.
SECONDS = "30"
TIMEOUTS = ("client_mount_timeout", "rados_mon_op_timeout", "rados_osd_op_timeout")
DENIED = (rados.PermissionError, rados.PermissionDeniedError)


class Unreachable(Exception):
    """All other pools would time out too."""


def check_pool(cluster: rados.Rados, user: str, name: str, writes: bool) -> Iterator[str]:
    if not cluster.pool_exists(name):
        yield f"Ceph has no pool {name}; fix: ceph osd pool create {name} && rbd pool init {name}"
        return
    try:
        # OSDs check the capabilities before they look for the object, so this changes nothing.
        with cluster.open_ioctx(name) as pool, contextlib.suppress(rados.ObjectNotFound):
            (pool.remove_object if writes else pool.stat)("genestack-check-no-such-object")
    except DENIED:
        verb, profile = ("write to", "rbd") if writes else ("read", "rbd-read-only")
        yield f"{user} may not {verb} the pool {name}; fix: add 'profile {profile} pool={name}' to its osd capabilities"
    except rados.TimedOut:
        raise Unreachable(
            f"the OSDs of the pool {name} do not answer; fix: check `ceph status`, and that pods reach TCP 6800-7568"
        ) from None


def check_user(wanted: dict[str, Any]) -> Iterator[str]:
    user, monitors = f"client.{wanted['user']}", ",".join(wanted["monitors"])
    options = {"mon_host": monitors, "keyring": wanted["keyring"], "log_to_stderr": "false", "err_to_stderr": "false"}
    try:
        with rados.Rados(name=user, conf=options | dict.fromkeys(TIMEOUTS, SECONDS)) as cluster:
            yield from check_pool(cluster, user, wanted["pool"], writes=True)
            if "parent" in wanted:
                yield from check_pool(cluster, user, wanted["parent"], writes=False)
    except DENIED:
        yield f"Ceph rejects the key of {user}; fix: put the output of `ceph auth get {user}` into the Secret {wanted['secret']}"
    except rados.Error as error:
        raise Unreachable(
            f"cannot connect to the Ceph monitors {monitors} as {user}: {error}; "
            "fix: check genestack:ceph.monitors, and that pods reach TCP 3300 and 6789"
        ) from None


def main(file: str) -> None:
    problems: list[str] = []
    try:
        for wanted in json.loads(pathlib.Path(file).read_text()):
            problems.extend(check_user(wanted))
    except Unreachable as error:
        problems.append(str(error))
    if problems:
        sys.exit("\n".join(dict.fromkeys(problems)))


if __name__ == "__main__":
    main(*sys.argv[1:])
