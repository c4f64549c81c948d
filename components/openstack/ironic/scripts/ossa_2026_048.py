"""Applies the policy for setting maintenance to a PATCH of a node's maintenance fields.

Otherwise a lessee's members pass the general policy for updates: https://security.openstack.org/ossa/OSSA-2026-048.html
"""

from typing import Any

from advisories import Function, around


@around("ironic.api.controllers.v1.node", "NodesController._authorize_patch_and_get_node")
def authorize_maintenance(authorize: Function, identifier: str, patch: list[dict[str, Any]]) -> Any:
    from ironic.api.controllers.v1.utils import check_owner_policy

    node = authorize(identifier, patch)
    if any(change["path"].startswith("/maintenance") for change in patch):
        check_owner_policy("node", "baremetal:node:set_maintenance", node["owner"], node["lessee"])
    return node
