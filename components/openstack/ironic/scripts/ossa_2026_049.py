"""Refuses a config drive that would fill the conductor's memory or disk when it is decompressed.

https://security.openstack.org/ossa/OSSA-2026-049.html
"""

import base64
import gzip
import io
import zlib
from contextlib import suppress
from typing import Any

from advisories import Function, around

# The size of the partition that Ironic's agent creates for a config drive.
MAX_MEBIBYTES = 64


def check_size(drive: Any) -> None:
    from ironic.common import exception

    # A URL or a dictionary is not compressed. With damaged data, the conductor fails where this does: below the limit.
    with suppress(TypeError, ValueError, OSError, EOFError, zlib.error), gzip.open(io.BytesIO(base64.b64decode(drive))) as content:
        content.seek(MAX_MEBIBYTES << 20)
        if content.read(1):
            raise exception.InvalidParameterValue(f"The config drive is larger than {MAX_MEBIBYTES} MiB when decompressed.")


@around("ironic.conductor.rpcapi", "ConductorAPI.do_node_deploy")
def check_deployment(deploy: Function, **options: Any) -> Any:
    check_size(options["configdrive"])
    return deploy(**options)


def check_node(save: Function, context: Any, node: Any, *arguments: Any, **options: Any) -> Any:
    """A deployment without a config drive uses the one in the node's instance_info."""
    if "instance_info" in node.obj_what_changed():
        check_size((node.instance_info or {}).get("configdrive"))
    return save(context, node, *arguments, **options)


around("ironic.conductor.rpcapi", "ConductorAPI.create_node")(check_node)
around("ironic.conductor.rpcapi", "ConductorAPI.update_node")(check_node)
