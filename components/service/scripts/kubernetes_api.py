"""The Kubernetes API, as far as the pod's account may use it."""

import json
import os
import pathlib
import ssl
import time
import typing
import urllib.error
import urllib.request

ACCOUNT = "/var/run/secrets/kubernetes.io/serviceaccount"

# Seconds. Network plugins admit a new pod only after a delay, and a Job's next attempt is a new pod.
DEADLINE = 120


def read(name: str) -> str:
    """A file of the pod's account."""
    return pathlib.Path(ACCOUNT, name).read_text()


def call(path: str, patch: dict[str, typing.Any] | None = None, method: str = "PATCH") -> typing.Any:
    """Reads what is at a path, or changes it. With POST, `patch` is a new object."""
    host = os.environ["KUBERNETES_SERVICE_HOST"]
    if ":" in host:
        host = f"[{host}]"
    content_type = "application/merge-patch+json" if method == "PATCH" else "application/json"
    request = urllib.request.Request(
        f"https://{host}:{os.environ['KUBERNETES_SERVICE_PORT']}{path}",
        data=None if patch is None else json.dumps(patch).encode(),
        method="GET" if patch is None else method,
        headers={"Authorization": f"Bearer {read('token')}", "Content-Type": content_type},
    )
    context = ssl.create_default_context(cafile=f"{ACCOUNT}/ca.crt")
    return send(request, context)


def send(request: urllib.request.Request, context: ssl.SSLContext) -> typing.Any:
    """Retries until the deadline while the request cannot be sent. HTTP and TLS errors are final."""
    end = time.monotonic() + DEADLINE
    while True:
        try:
            with urllib.request.urlopen(request, context=context, timeout=30) as response:
                return json.load(response)
        except urllib.error.URLError as error:
            if isinstance(error, urllib.error.HTTPError) or isinstance(error.reason, ssl.SSLError):
                raise
            if time.monotonic() >= end:
                raise ConnectionError(
                    f"Cannot connect to the Kubernetes API at {request.host} after {DEADLINE} s: {error.reason}. "
                    "It is down, or listens on a port that the pod's NetworkPolicy (*-kubernetes) does not allow."
                ) from None
        time.sleep(1)
