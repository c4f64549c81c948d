"""Runs the metadata agent (until 2025.1) with two threads in the HAProxy of each network, as later releases do.

HAProxy's default is a thread per CPU. With 64, a proxy takes five times the memory, and 40 networks exceed the pod's limit.

Usage: metadata_agent.py NEUTRON-OVN-METADATA-AGENT OPTION...
"""

import runpy
import sys
from typing import Any

import wrapt


# Not before eventlet has patched the standard library.
@wrapt.when_imported("neutron.common.metadata")
def limit_threads(metadata: Any) -> None:
    template = metadata.METADATA_HAPROXY_GLOBAL
    metadata.METADATA_HAPROXY_GLOBAL = template.replace("\nglobal\n", "\nglobal\n    nbthread 2\n")


if __name__ == "__main__":
    del sys.argv[0]
    runpy.run_path(sys.argv[0], run_name="__main__")
