"""Heat's CloudFormation API (until 2024.2) for uWSGI, authenticated as the service user when it verifies a signature.

Heat calls POST /v3/ec2tokens anonymously, which Keystone refuses since 2024.2 (identity:ec2tokens_validate). Since 2025.1
Heat takes credentials from [ec2authtoken].
"""

import functools
from types import SimpleNamespace
from typing import Any

from heat.api.aws import ec2token
from heat.httpd.heat_api_cfn import init_application
from heat_signals import enforce_signal_policy
from keystoneauth1 import loading, plugin, session
from oslo_config import cfg

__all__ = ["init_application"]


def service_user() -> plugin.BaseAuthPlugin:
    return loading.load_auth_from_conf_options(cfg.CONF, "keystone_authtoken")


@functools.cache
def keystone() -> session.Session:
    return session.Session(auth=service_user(), verify=cfg.CONF.keystone_authtoken.cafile or True)


def post(url: str, data: str, headers: dict[str, str], timeout: float = 60, **_tls: object) -> Any:
    return keystone().post(url, data=data, headers=headers, timeout=timeout, raise_exc=False, log=False)


if hasattr(ec2token, "ks_noauth"):
    # A build with the backport from 2025.1, which falls back to NoAuth while [ec2authtoken] has no credentials.
    ec2token.ks_noauth = SimpleNamespace(NoAuth=service_user)
else:
    ec2token.requests = SimpleNamespace(post=post)

enforce_signal_policy()
