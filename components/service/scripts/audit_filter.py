"""Logs a CADF event before and after each API request that carries a token.

keystonemiddleware's audit filter belongs directly behind its authentication filter. Half of the services have no paste pipeline to add
it to, so this wraps whatever application the authentication filter is given.
"""

import json
import logging
import os
import sys
from collections.abc import Callable
from typing import Any

# The authentication filter accepts either. Heat turns an EC2 signature into the first.
TOKEN_HEADERS = {"HTTP_X_AUTH_TOKEN", "HTTP_X_STORAGE_TOKEN"}


class JsonNotifier:
    def notify(self, _context: Any, event_type: str, payload: dict[str, Any]) -> None:
        # pycadf leaves a quarter of the token readable, and a query may hold a signature.
        payload["initiator"]["credential"]["token"] = "***"
        payload["requestPath"] = payload["requestPath"].partition("?")[0]
        logging.getLogger("audit").info("%s", json.dumps({"event_type": event_type, "payload": payload}))


def audited(application: Callable[..., Any]) -> Callable[..., Any]:
    from keystonemiddleware import audit

    # Without a map, events have the path but no resource type.
    audit_map = f"{sys.prefix}/etc/pycadf/{os.environ['AUDITED_SERVICE']}_api_audit_map.conf"
    options = {"audit_map_file": audit_map} if os.path.exists(audit_map) else {}
    middleware = audit.AuditMiddleware(application, use_oslo_messaging="false", **options)
    # Upstream finds the target by the port in the request's URL, and behind a gateway there is none.
    events, service_type = middleware._cadf_audit, os.environ["AUDITED_TYPE"]
    events._MAP = events._MAP._replace(default_target_endpoint_type=service_type)
    events._MAP.service_endpoints.setdefault(service_type, f"service/{service_type}")
    # Gnocchi's root logger drops this level.
    logging.getLogger("audit").setLevel(logging.INFO)
    middleware._notifier = JsonNotifier()
    return lambda environ, start: (application if TOKEN_HEADERS.isdisjoint(environ) else middleware)(environ, start)


def add_audit_filter(middleware: Any) -> None:
    initialize = middleware.__init__
    middleware.__init__ = lambda self, app, conf: initialize(self, audited(app), conf)
