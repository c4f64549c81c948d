"""Heat's CloudFormation API (from 2025.1) for uWSGI."""

from heat.api.cfn.wsgi import init_application
from heat_signals import enforce_signal_policy

__all__ = ["init_application"]

enforce_signal_policy()
