"""Accepts a load balancer's QoS policy only if its user can see that policy in Neutron.

Otherwise a user can keep another project from deleting its policy: https://security.openstack.org/ossa/OSSA-2026-035.html
"""

from typing import Any

from advisories import Function, around


@around("octavia.common.validate", "qos_policy_exists")
def require_visible(exists: Function, qos_policy_id: str, **options: Any) -> Any:
    from octavia.common import exceptions, utils
    from octavia.network.base import NetworkException
    from pecan import request

    policy = exists(qos_policy_id, **options)
    try:
        utils.get_network_driver()._get_resource("qos_policy", qos_policy_id, context=request.context["octavia_context"])
    except NetworkException as error:
        raise exceptions.InvalidSubresource(resource="qos_policy", id=qos_policy_id) from error
    return policy
