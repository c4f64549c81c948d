"""Applies the policy resource:signal to Heat's CloudFormation API, which by itself accepts signals from any role."""

from collections.abc import Callable
from typing import Any

from heat.api.aws.exception import HeatAccessDeniedError
from heat.api.cfn.v1.signal import SignalController
from heat.common.exception import Forbidden


def enforcing(handler: Callable) -> Callable:
    def handle(self: SignalController, req: Any, **arguments: Any) -> Any:
        context = req.context
        # The engine finds only the stacks of the token's project.
        target = {"project_id": context.project_id}
        try:
            context.policy.enforce(context, "signal", scope="resource", target=target, is_registered_policy=True)
        except Forbidden:
            raise HeatAccessDeniedError from None
        return handler(self, req, **arguments)

    return handle


def enforce_signal_policy() -> None:
    SignalController.signal = enforcing(SignalController.signal)
    SignalController.update_waitcondition = enforcing(SignalController.update_waitcondition)
