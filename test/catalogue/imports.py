"""What a service's package does not bring of the modules that programs import, for images.test.ts.

Standard input: {distribution: [module]}. Output: the same, with those modules alone that neither Python nor the
distribution nor what it requires has.
"""

import importlib.metadata
import json
import sys

from packaging.requirements import Requirement
from packaging.utils import canonicalize_name

# What every image of openstack-helm has beside its service: pydep.txt of https://opendev.org/openstack/loci
BESIDE = ["pymysql", "python-memcached", "uwsgi"]


def required(distribution: str, known: set[str]) -> set[str]:
    """The distribution and all that it requires, without extras."""
    name = canonicalize_name(distribution)
    if name not in known:
        known.add(name)
        for text in importlib.metadata.requires(name) or []:
            requirement = Requirement(text)
            if requirement.marker is None or requirement.marker.evaluate({"extra": ""}):
                required(requirement.name, known)
    return known


# The uwsgi module is built into the uWSGI server, so no package metadata lists it.
owners = {**importlib.metadata.packages_distributions(), "uwsgi": ["uwsgi"]}
missing = {}
for distribution, modules in json.load(sys.stdin).items():
    there = set(map(canonicalize_name, BESIDE)) | required(distribution, set())
    missing[distribution] = [
        module
        for module in modules
        if module not in sys.stdlib_module_names
        and there.isdisjoint(map(canonicalize_name, owners.get(module, [])))
    ]
json.dump(missing, sys.stdout)
