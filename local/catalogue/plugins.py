"""Lists the plugins of the installed packages. Reads a JSON list of PluginSource, and writes a list of names for each.

Classes are found in the source, because many drivers import libraries that are not installed.
"""

import ast
import importlib.metadata
import json
import pathlib
import re
import sys
import sysconfig
from collections.abc import Iterator
from typing import Any

PACKAGES = pathlib.Path(sysconfig.get_path("purelib"))


def defined_names(file: pathlib.Path) -> Iterator[str]:
    for statement in ast.parse(file.read_bytes()).body:
        if isinstance(statement, ast.ClassDef | ast.FunctionDef):
            yield statement.name
        elif isinstance(statement, ast.Assign):
            yield from (target.id for target in statement.targets if isinstance(target, ast.Name))
        elif isinstance(statement, ast.ImportFrom):
            yield from (alias.asname or alias.name for alias in statement.names)


def classes(source: dict[str, Any]) -> Iterator[str]:
    for file in PACKAGES.joinpath(*source["classes"].split(".")).rglob("*.py"):
        module = ".".join(file.relative_to(PACKAGES).with_suffix("").parts).removesuffix(".__init__")
        for name in defined_names(file):
            if re.search(source["named"], name) and not name.startswith(("_", "Base")):
                yield name if source.get("bare") else f"{module}.{name}"


def plugins(source: str | dict[str, Any]) -> set[str]:
    if isinstance(source, str):
        return importlib.metadata.entry_points(group=source).names
    return {*classes(source), *source.get("also", [])}


json.dump([sorted(plugins(source)) for source in json.load(sys.stdin)], sys.stdout)
