"""Has a program speak to Keystone inside the cluster, whose keystoneclient would take the public URL, whatever its options say.

That leads out of the cluster and back in, through a gateway whose certificate no service trusts.

Usage: internal_keystone.py MODULE OPTION...    runs the main program of that module
       internal_keystone:application            is, for uwsgi, what MODULE:FUNCTION in the variable APPLICATION makes
"""

import contextlib
import functools
import importlib
import os
import sys
import types
from typing import Any


def use() -> None:
    # Not at the top: the program's own module may have to make threads green before anything else is imported.
    # From 2026.2, Ceilometer does without it.
    with contextlib.suppress(ModuleNotFoundError):
        from keystoneclient.v3 import client

        client.Client.__init__ = functools.partialmethod(client.Client.__init__, interface="internal")
    import wrapt

    wrapt.register_post_import_hook(use_in_sdk, "magnum.common.keystone")


def use_in_sdk(module: Any) -> None:
    """From 2026.2, Magnum uses openstacksdk, with the same default."""
    if sdk := getattr(module, "sdk_connection", None):
        connect = functools.partial(sdk.Connection, identity_interface="internal")
        module.sdk_connection = types.SimpleNamespace(Connection=connect)


def application() -> Any:
    module, function = os.environ["APPLICATION"].split(":")
    make = getattr(importlib.import_module(module), function)
    use()
    return make()


if __name__ == "__main__":
    program = importlib.import_module(sys.argv.pop(1))
    use()
    program.main()
