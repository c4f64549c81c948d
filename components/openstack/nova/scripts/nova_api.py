"""Nova's API for uWSGI, which reads each cell's database from the read replicas.

Nova gives every cell the same [database] slave_connection, so it would read cell1's rows as those of cell0. That option therefore
stays unset, and each cell gets the reader options of [api_database] with its own database name.
"""

import importlib
from typing import Any
from urllib.parse import urlsplit

# First, because it monkey-patches the standard library.
application = importlib.import_module("nova.wsgi.osapi_compute").application

from guest_formats import patch_block_devices
from nova import context
from nova.db.main import api

upstream_options = api._get_db_conf


def cell_options(group: Any, connection: str | None = None) -> dict[str, Any]:
    options = upstream_options(group, connection)
    shared = api.CONF.api_database
    cell = urlsplit(options["connection"])
    # A cell that an operator has added may be on another server.
    if not shared.slave_connection or cell.netloc != urlsplit(shared.connection).netloc:
        return options
    return options | {
        "slave_connection": cell._replace(netloc=urlsplit(shared.slave_connection).netloc).geturl(),
        "synchronous_reader": shared.synchronous_reader,
        "mysql_wsrep_sync_wait": shared.mysql_wsrep_sync_wait | (group.mysql_wsrep_sync_wait or 0),
    }


patch_block_devices()
api._get_db_conf = cell_options
# The application has connected to the cells while it started.
context.CELL_CACHE.clear()
