"""Keeps restricted application credentials from creating EC2 credentials, which would have all of their user's roles.

https://security.openstack.org/ossa/OSSA-2026-005.html
"""

from typing import Any

from delegation import Target, refuse_delegated


@refuse_delegated
def is_restricted(token: Any, action: str, _target: Target) -> bool:
    writes = action in {"ec2_create_credential", "create_credential", "update_credential"}
    return writes and bool(token.application_credential_id) and not token.application_credential["unrestricted"]
