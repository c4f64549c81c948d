"""Loads the wrappers that close security advisories. releases/advisories/table.ts decides which of them a pod mounts."""

import importlib
from collections.abc import Callable
from pathlib import Path
from typing import Any

import wrapt

Function = Callable[..., Any]


def around(module: str, name: str) -> Callable[[Function], None]:
    """Replaces a function or method once its module is imported. The wrapper gets the bound original as its first argument.

    A wrapper imports its service's modules only when it is called: they need the configuration, or eventlet's patches, first.
    """

    def register(wrapper: Function) -> None:
        def call(original: Function, _instance: Any, arguments: tuple[Any, ...], options: dict[str, Any]) -> Any:
            return wrapper(original, *arguments, **options)

        wrapt.register_post_import_hook(lambda loaded: wrapt.wrap_function_wrapper(loaded, name, call), module)

    return register


def load() -> None:
    for path in sorted(Path(__file__).parent.glob("ossa_*.py")):
        importlib.import_module(path.stem)
