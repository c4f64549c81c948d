"""Runs neutron-server (until 2024.2) so that it reads chunked request bodies, with the workers of hash_ring.py and ovn_maintenance.py.

eventlet decodes such bodies but does not set `wsgi.input_terminated`, without which WebOb takes a body of unknown length as empty.

Usage: neutron_server.py NEUTRON-SERVER OPTION...
"""

import runpy
import sys
from typing import Any

# isort: off
# First: it monkey-patches the standard library.
import neutron.cmd.eventlet  # noqa: F401
from eventlet.wsgi import HttpProtocol
import hash_ring
import ovn_maintenance  # noqa: F401
# isort: on

get_environ = HttpProtocol.get_environ


def get_terminated_environ(self: HttpProtocol) -> dict[str, Any]:
    environ = get_environ(self)
    if environ["wsgi.input"].chunked_input:
        environ["wsgi.input_terminated"] = True
    return environ


HttpProtocol.get_environ = get_terminated_environ

if __name__ == "__main__":
    hash_ring.patch_workers()
    del sys.argv[0]
    runpy.run_path(sys.argv[0], run_name="__main__")
