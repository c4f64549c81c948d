"""Redacts a volume target's properties, such as iSCSI credentials, in every response that the policy does not allow to have them.

Ironic does so only for GET: https://security.openstack.org/ossa/OSSA-2026-023.html
"""

from typing import Any

from advisories import Function, around


@around("ironic.api.controllers.v1.volume_target", "convert_with_links")
def redact(convert: Function, target: Any, **options: Any) -> dict[str, Any]:
    from ironic import api
    from ironic.api.controllers.v1.volume_target import VolumeTargetsController
    from ironic.common import policy

    caller = api.request.context.to_policy_values()
    if not policy.check_policy("baremetal:volume:view_target_properties", caller, caller):
        VolumeTargetsController()._redact_target_properties(target)
    return convert(target, **options)
