"""Refuses a connector whose iSCSI initiator is a path. The LIO target would write to that path as root.

https://security.openstack.org/ossa/OSSA-2026-051.html
"""

from typing import Any

from advisories import Function, around


def check_initiator(connect: Function, *arguments: Any, **options: Any) -> Any:
    from cinder import exception

    connector = options.get("connector", arguments[-1])
    initiator = str(connector.get("initiator")) if isinstance(connector, dict) else ""
    if "/" in initiator or initiator in {".", ".."}:
        # The two APIs answer 400 for different exceptions, and 500 for the other one.
        error = exception.InvalidVolume if connect.__name__ == "attachment_create" else exception.InvalidInput
        raise error(reason="The connector's initiator must be an iSCSI name, not a path.")
    return connect(*arguments, **options)


for method in ("initialize_connection", "attachment_create", "attachment_update"):
    around("cinder.volume.api", f"API.{method}")(check_initiator)
