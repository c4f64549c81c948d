"""Keeps delegated tokens from creating delegations that outlive them, and from being exchanged for other tokens.

https://security.openstack.org/ossa/OSSA-2026-037.html
"""

from typing import Any

from advisories import Function, around
from delegation import Target, is_delegated, refuse_delegated


@refuse_delegated
def delegates(token: Any, action: str, _target: Target) -> bool:
    # Keystone already limits a redelegated trust to its parent, and Heat needs those.
    if action == "create_trust":
        return not token.trust_id
    # The purpose of an unrestricted application credential is to create its successor. Keystone refuses restricted ones.
    if action == "create_application_credential":
        return not token.application_credential_id
    return action == "authorize_request_token"


def refuse_exchange(validate: Function, payload: dict[str, Any]) -> Any:
    from keystone import exception

    token = validate(payload)
    if is_delegated(token):
        raise exception.ForbiddenAction(action="exchanging a delegated token for another token")
    return token


around("keystone.auth.plugins.token", "Token._get_token_ref")(refuse_exchange)
around("keystone.auth.plugins.mapped", "Mapped._get_token_ref")(refuse_exchange)
