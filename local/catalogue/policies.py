"""Lists the rules that services register with oslo.policy, from the packages that are installed.

Arguments: names of services. Output: for each that has an entry point in the group oslo.policy.policies, a JSON document on
a line of its own, {"service", "rules": [...]}.
"""

import importlib.metadata
import json
import os
import re
import sys

from oslo_policy.policy import RuleDefault

# Entry points that are not named after their service.
ENTRY_POINTS = {"freezer": "freezer-api", "ironic": "ironic.api"}


def methods(rule: RuleDefault) -> list[str]:
    """An operation documents one HTTP method, or a list of them."""
    found = (operation["method"] for operation in getattr(rule, "operations", None) or [])
    return sorted({method.upper() for one in found for method in re.findall(r"\w+", str(one))})


def describe(rule: RuleDefault) -> dict[str, object]:
    """A rule in the terms of releases/catalogue/model.ts."""
    former = rule.deprecated_rule
    described = {
        "name": rule.name,
        "scopes": rule.scope_types,
        "deprecated": rule.deprecated_for_removal and (rule.deprecated_since or True),
        # The old rule may have the name of today, and another default.
        "formerly": former.name if former and former.name != rule.name else None,
        "methods": methods(rule),
    }
    # An empty check allows everything.
    checks = {"default": rule.check_str}
    if former and former.check_str != rule.check_str:
        checks["legacy"] = former.check_str
    return checks | {key: value for key, value in described.items() if value}


def main() -> None:
    output = os.fdopen(os.dup(1), "w")
    # Whatever a service prints while it is imported is not for the output.
    os.dup2(2, 1)
    found = importlib.metadata.entry_points(group="oslo.policy.policies")
    for service in sys.argv[1:]:
        for entry in found.select(name=ENTRY_POINTS.get(service, service)):
            rules = sorted(map(describe, entry.load()()), key=lambda rule: str(rule["name"]))
            print(json.dumps({"service": service, "rules": rules}), file=output)


main()
