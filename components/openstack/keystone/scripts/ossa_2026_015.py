"""Keeps users from forging policy targets, from impersonating each other, and from outlasting a federated login.

https://security.openstack.org/ossa/OSSA-2026-015.html
"""

from typing import Any

from advisories import Function, around
from delegation import Target, refuse_delegated


def forges_target(body: Any, url_arguments: dict[str, str]) -> bool:
    """Keystone merges the body over the target that it has looked up, and then joins nested keys with dots."""
    # dict.update() also accepts a list of pairs.
    if not isinstance(body, dict):
        return True
    # The keys below an empty key move to the top. Default rules read `user_id` even if the URL has none.
    reserved = {"target", "", "user_id", *url_arguments}
    return any(key.split(".")[0] in reserved and (key, value) not in url_arguments.items() for key, value in body.items())


@around("keystone.common.rbac_enforcer.enforcer", "RBACEnforcer.enforce_call")
def refuse_forged_target(enforce: Function, *arguments: Any, **options: Any) -> Any:
    """CVE-2026-42999. The body stays in the target, because the rule for creating a trust reads it."""
    from flask import request
    from keystone import exception

    # First, because it tells Keystone that the request has had a policy check.
    result = enforce(*arguments, **options)
    if forges_target(request.get_json(force=True, silent=True) or {}, request.view_args):
        raise exception.ForbiddenAction(action="setting a policy target in the request body")
    return result


@around("keystone.auth.plugins.core", "AppCredInfo._validate_and_normalize_auth_data")
def require_owner(validate: Function, payload: dict[str, Any]) -> None:
    """CVE-2026-42998, on which CVE-2026-43000 depends: the token would be issued to whichever user the request names."""
    from keystone import exception
    from keystone.common.provider_api import ProviderAPIs

    validate(payload)
    login = validate.__self__
    if ProviderAPIs.application_credential_api.get_application_credential(login.id)["user_id"] != login.user_id:
        raise exception.Unauthorized()


@refuse_delegated
def leaves_project(token: Any, action: str, target: Target) -> bool:
    """CVE-2026-43001: a delegated token may only reach the credentials of its own project."""
    from flask import request

    if action == "ec2_create_credential":
        return request.get_json(force=True).get("tenant_id") != token.project_id
    if action.removeprefix("ec2_") in {"get_credential", "create_credential", "update_credential", "delete_credential"}:
        return not token.project_id or target.get("target.credential.project_id") != token.project_id
    # Unlike /v3/credentials, this list does not check each of its entries.
    return action == "ec2_list_credentials"


@around("keystone.auth.plugins.mapped", "handle_scoped_token")
def keep_expiry(rescope: Function, token: Any, *arguments: Any) -> dict[str, Any]:
    """CVE-2026-44394: rescoping a federated token would renew it."""
    return rescope(token, *arguments) | {"expires_at": token.expires_at}
