"""What the wrappers for Keystone's advisories need to know about delegated tokens."""

from collections.abc import Callable
from typing import Any

from advisories import Function, around

Target = dict[str, Any]


def is_delegated(token: Any) -> bool:
    """Whether a token comes from a trust, an application credential or an OAuth1 access token."""
    return bool(token.trust_id or token.application_credential_id or token.access_token_id)


def refuse_delegated(is_refused: Callable[[Any, str, Target], bool]) -> None:
    """Adds a check of delegated tokens to every policy check. It gets the token, the rule's name and the flattened target."""

    @around("keystone.common.rbac_enforcer.enforcer", "RBACEnforcer._enforce")
    def enforce(original: Function, credentials: Any, action: str, target: Target, **options: Any) -> Any:
        import flask
        from keystone import exception
        from keystone.common.authorization import AUTH_CONTEXT_ENV

        token = flask.request.environ.get(AUTH_CONTEXT_ENV, {}).get("token")
        if token and is_delegated(token) and is_refused(token, action.removeprefix("identity:"), target):
            raise exception.ForbiddenAction(action=f"{action} with a delegated token")
        return original(credentials, action, target, **options)
