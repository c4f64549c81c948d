"""Ignores Nova's internal scheduler hints in a user's request. With them, an instance would bypass Placement and the filters.

https://security.openstack.org/ossa/OSSA-2026-022.html
"""

from typing import Any

from advisories import Function, around


@around("nova.compute.api", "API.create")
def drop_internal_hints(create: Function, *arguments: Any, scheduler_hints: dict[str, Any] | None = None, **options: Any) -> Any:
    hints = {name: value for name, value in (scheduler_hints or {}).items() if not name.startswith("_nova")}
    return create(*arguments, scheduler_hints=hints, **options)
