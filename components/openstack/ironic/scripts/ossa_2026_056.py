"""Hides a node's agent token from lookups with an API version that predates agent tokens.

Those need no login, and skip the conductor, which hands out a token only once: https://security.openstack.org/ossa/OSSA-2026-056.html
"""

from typing import Any

from advisories import Function, around


@around("ironic.api.controllers.v1.ramdisk", "config")
def hide_token(config: Function, issued: str | None, *arguments: Any) -> dict[str, Any]:
    from ironic.api.controllers.v1.utils import allow_agent_token

    return config(issued if allow_agent_token() else None, *arguments)
