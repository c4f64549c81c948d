"""Keystone for uWSGI, where a TOTP code alone is not enough to log in.

Keystone accepts any single method for a user without MFA rules, and does not count wrong codes. Such a user would be
protected by six digits from the moment that a TOTP credential is created.
"""

from collections.abc import Iterable

from keystone.auth.core import UserMFARulesValidator
from keystone.common.rbac_enforcer.enforcer import RBACEnforcer
from keystone.server import wsgi

meets_rules = UserMFARulesValidator.check_auth_methods_against_rules


def is_sufficient(user_id: str, auth_methods: Iterable[str]) -> bool:
    return set(auth_methods) != {"totp"} and meets_rules(user_id, auth_methods)


UserMFARulesValidator.check_auth_methods_against_rules = staticmethod(is_sufficient)

load = wsgi.initialize_public_application


def load_policies() -> None:
    enforcer = RBACEnforcer()
    # As it does by itself during a request.
    enforcer.suppress_deprecation_warnings = True
    enforcer._enforcer.load_rules()
