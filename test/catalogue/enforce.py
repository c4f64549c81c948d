"""Asks oslo.policy which rules a project-scoped token passes for a target of its own user and project.

Input: a JSON list of enforcers (test/support/policies.ts), each with "roles". Output: a JSON list with the rules that each passes.
"""

import json
import sys
import tempfile
from typing import Any

from oslo_config import cfg
from oslo_policy import policy

OWN = "own"


class OwnTarget(dict):
    def __missing__(self, key: str) -> str:
        return {"enforce_new_defaults": "True", "zone_type": "PRIMARY"}.get(key, OWN)


def rule_default(name: str, rule: dict[str, Any]) -> policy.RuleDefault:
    former = policy.DeprecatedRule(
        rule.get("formerly", name), rule.get("legacy", rule["default"]), deprecated_reason="test", deprecated_since="test"
    )
    return policy.RuleDefault(name, rule["default"], deprecated_rule=former, scope_types=rule.get("scopes"))


def passed(given: dict[str, Any]) -> list[str]:
    with tempfile.NamedTemporaryFile("w", suffix=".yaml") as file:
        json.dump(given["policies"], file)
        file.flush()
        conf = cfg.ConfigOpts()
        conf([], default_config_files=[], default_config_dirs=[])
        enforcer = policy.Enforcer(conf, policy_file=file.name)
        conf.set_override("enforce_new_defaults", given["newDefaults"], "oslo_policy")
        if "enforce_scope" in conf.oslo_policy:
            conf.set_override("enforce_scope", given["scope"], "oslo_policy")
        enforcer.register_defaults([rule_default(name, rule) for name, rule in given["rules"]])
        roles = given["roles"]
        token = dict.fromkeys(["user", "user_id", "project_id", "tenant_id"], OWN)
        token |= {"roles": roles, "is_admin": "admin" in roles, "is_admin_project": True, "domain_id": None}
        return [name for name, _ in given["rules"] if enforcer.enforce(name, OwnTarget(), token)]


json.dump([passed(given) for given in json.load(sys.stdin)], sys.stdout)
