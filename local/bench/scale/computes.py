"""Runs a nova-compute for each host that the arguments name. They are forked after the imports, to share memory."""

import gc
import importlib
import os
import pathlib
import sys
import time
import uuid

from nova.cmd import compute

# As on real nodes, their periodic tasks do not coincide.
SECONDS_BETWEEN_STARTS = 1.5


def serve(host: str) -> None:
    state = pathlib.Path("/tmp", host)
    state.mkdir()
    (state / "compute_id").write_text(str(uuid.uuid5(uuid.NAMESPACE_DNS, host)))
    os.environ.update(
        OS_DEFAULT__HOST=host,
        OS_DEFAULT__STATE_PATH=str(state),
        OS_OSLO_CONCURRENCY__LOCK_PATH=str(state),
        OS_OSLO_MESSAGING_RABBIT__HOSTNAME=host,
    )
    sys.argv = ["nova-compute", *(f"--config-file={file}" for file in pathlib.Path("/etc/nova").glob("*.conf"))]
    compute.main()


def main(hosts: list[str]) -> None:
    compute.objects.register_all()
    for module in ("nova.compute.manager", "nova.virt.fake", "oslo_messaging._drivers.impl_rabbit"):
        importlib.import_module(module)
    gc.freeze()
    for index, host in enumerate(hosts):
        if os.fork() == 0:
            # Not in the parent, whose event loop the children would then share.
            time.sleep(index * SECONDS_BETWEEN_STARTS)
            serve(host)
            return
    os.wait()


if __name__ == "__main__":
    main(sys.argv[1:])
