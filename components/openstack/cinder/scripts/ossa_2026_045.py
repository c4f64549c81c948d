"""Limits the list of user messages to the caller's project.

https://security.openstack.org/ossa/OSSA-2026-045.html
"""

from typing import Any

from advisories import Function, around


@around("cinder.message.api", "API.get_all")
def own_messages(get_all: Function, context: Any, filters: Any = None, **options: Any) -> Any:
    own = {} if context.is_admin else {"project_id": context.project_id}
    return get_all(context, filters=dict(filters or {}) | own, **options)
