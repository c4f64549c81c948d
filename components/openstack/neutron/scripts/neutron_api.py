"""Neutron's API for uWSGI, with the workers of hash_ring.py."""

import importlib
from typing import Any

import hash_ring


def from_factory() -> Any:
    """Until 2026.1."""
    application = importlib.import_module("neutron.cmd.server").main_api_uwsgi()
    hash_ring.patch_workers()
    return application


def from_module() -> Any:
    application = importlib.import_module("neutron.wsgi.api").application
    hash_ring.patch_workers()
    return application
