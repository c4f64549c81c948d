"""Enforces an application credential's access rules unless the request has a service's token.

keystonemiddleware skips them if X-Service-Token has any value: https://security.openstack.org/ossa/OSSA-2026-050.html
"""

from typing import Any

from advisories import Function, around


@around("keystonemiddleware.auth_token", "BaseAuthProtocol.validate_allowed_request")
def require_service(validate: Function, request: Any, token: dict[str, Any]) -> None:
    # Keystone itself requires no role, so every user's token is a valid service token there.
    if request.service_token and not (request.service_token_valid and validate.__self__._service_token_roles_required):
        request = request.__class__(dict(request.environ))
        request.headers.pop("X-Service-Token")
    validate(request, token)
