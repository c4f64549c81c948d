"""Requires an administrator to set an image's owner with the JSON Patch operation `add`, as Glance does for `replace`.

https://security.openstack.org/ossa/OSSA-2026-061.html
"""

from typing import Any

from advisories import Function, around


@around("glance.api.v2.images", "ImagesController._do_add")
def protect_owner(add: Function, request: Any, image: Any, policy: Any, change: dict[str, Any]) -> None:
    from webob.exc import HTTPForbidden

    if change["path"][0] == "owner" and not request.context.is_admin:
        raise HTTPForbidden("Only an administrator can change the owner of an image.")
    add(request, image, policy, change)
