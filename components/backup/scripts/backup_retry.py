"""Retries the connections of backup pods until a deadline: CONNECT_DEADLINE_SECONDS, by default 120.

Where NetworkPolicies are enforced, a new pod's connections are refused until the network plugin has learned its address.
Nothing is printed while retrying, because the CLI parses the logs of backup pods.
"""

import os
import socket
import ssl
import sys
import time
import urllib.error
import urllib.parse
from collections.abc import Callable
from typing import TypeVar

from cache_login import log_in

Result = TypeVar("Result")


def retry(request: Callable[[], Result], peer: str, is_transient: Callable[[Exception], bool]) -> Result:
    seconds = int(os.environ.get("CONNECT_DEADLINE_SECONDS", "120"))
    deadline = time.monotonic() + seconds
    while True:
        try:
            return request()
        except Exception as error:
            if not is_transient(error):
                raise
            if time.monotonic() >= deadline:
                remedy = "check that it is running and that no NetworkPolicy or firewall blocks the connection"
                sys.exit(f"Cannot connect to {peer} after {seconds} s: {error}\n  fix: {remedy}")
        time.sleep(1)


def is_unreachable(error: Exception) -> bool:
    """An HTTP status or an untrusted certificate is an answer, which waiting does not change."""
    cause = error.reason if isinstance(error, urllib.error.URLError) else error
    return isinstance(cause, OSError) and not isinstance(cause, ssl.SSLCertVerificationError)


def memcached(address: str) -> socket.socket:
    host, port = address.rsplit(":", 1)

    def connect() -> socket.socket:
        return log_in(socket.create_connection((host, int(port)), timeout=30), host)

    return retry(connect, f"memcached at {address}", is_unreachable)


def object_store(endpoint: str, request: Callable[[], Result]) -> Result:
    # Only the image that is used with an object store has botocore.
    from botocore import exceptions

    url = urllib.parse.urlsplit(endpoint)
    address = f"{url.hostname}:{url.port or (80 if url.scheme == 'http' else 443)}"
    transient = (exceptions.EndpointConnectionError, exceptions.ConnectTimeoutError, exceptions.ConnectionClosedError)
    return retry(request, f"the object store at {address}", lambda error: isinstance(error, transient))
