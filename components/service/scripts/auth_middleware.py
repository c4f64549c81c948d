"""Patches keystonemiddleware when an API imports it. Under uWSGI, wsgi_loader.py imports this module.

Usage: auth_middleware.py SCRIPT OPTION...    runs an API that has its own HTTP server
"""

import os
import runpy
import sys
from typing import Any

import advisories
import wrapt


def retry_login(middleware: Any) -> None:
    """Upstream retries token validations, but not its own login, whose timeout then fails the client's request."""
    create_session = middleware._create_session

    def with_retries(self: Any, **options: Any) -> Any:
        options.setdefault("connect_retries", self._conf.get("http_request_max_retries"))
        return create_session(self, **options)

    middleware._create_session = with_retries


# Not now: eventlet must patch the standard library first.
@wrapt.when_imported("keystonemiddleware.auth_token")
def patch(module: Any) -> None:
    retry_login(module.AuthProtocol)
    if "AUDITED_SERVICE" in os.environ:
        from audit_filter import add_audit_filter

        add_audit_filter(module.AuthProtocol)


advisories.load()

if __name__ == "__main__":
    del sys.argv[0]
    runpy.run_path(sys.argv[0], run_name="__main__")
