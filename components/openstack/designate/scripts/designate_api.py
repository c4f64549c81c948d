"""Designate's API for uWSGI. By itself it checks no policy when a user sets or removes the PTR record of a floating IP."""

from typing import Any

from designate import policy
from designate.api.wsgi import init_application
from designate.central.rpcapi import CentralAPI
from designate.context import DesignateContext

__all__ = ["init_application"]

update_floatingip = CentralAPI.update_floatingip


def update_floatingip_if_allowed(self: CentralAPI, context: DesignateContext, *args: Any, **options: Any) -> Any:
    """designate-central finds only the floating IPs of the token's project."""
    policy.check("default", context, {"project_id": context.project_id, "tenant_id": context.project_id})
    return update_floatingip(self, context, *args, **options)


CentralAPI.update_floatingip = update_floatingip_if_allowed
