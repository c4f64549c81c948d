"""Refuses a Redfish subscription ID that would lead to another path on the node's BMC.

https://security.openstack.org/ossa/OSSA-2026-047.html
"""

import re
from typing import Any

from advisories import Function, around


@around("ironic.conductor.rpcapi", "ConductorAPI.vendor_passthru")
def check_subscription(call: Function, context: Any, node: str, method: str, verb: str, data: Any, *rest: Any) -> Any:
    from ironic.common import exception

    if method in {"get_subscription", "delete_subscription"} and not re.fullmatch(r"\w[\w.:-]*", str(data.get("id", ""))):
        raise exception.InvalidParameterValue("id must be the ID of a subscription, not a path.")
    return call(context, node, method, verb, data, *rest)
