"""The OpenStack API calls of `genestack node`. Prints progress, then the node's state as one line of JSON.

Usage: node.py FILE    see openstack.ts; ADMIN_PASSWORD is set
"""

import json
import os
import pathlib
import signal
import sys
import time

import keystoneauth1.exceptions
import keystoneauth1.identity
import keystoneauth1.session
from cloud_apis import ApiError, Cloud, Json
from node_host import Host
from node_migrations import POLL_SECONDS, migrate_all

# Nova and Neutron need up to 75 s to notice a heartbeat.
UP_SECONDS = 180


def log_in(settings: Json) -> Cloud:
    cas = pathlib.Path("/tmp/ca.crt")
    cas.write_text("\n".join(settings["cas"]))
    auth = keystoneauth1.identity.v3.Password(
        auth_url=settings["authUrl"],
        username="admin",
        password=os.environ["ADMIN_PASSWORD"],
        project_name="admin",
        user_domain_name="Default",
        project_domain_name="Default",
    )
    verify = str(cas) if settings["cas"] else True
    session = keystoneauth1.session.Session(auth=auth, verify=verify, timeout=120, connect_retries=6)
    endpoints = auth.get_access(session).service_catalog.get_endpoints("identity", "internal")["identity"]
    region = next(one["region_id"] for one in endpoints if one["url"].rstrip("/") == settings["authUrl"])
    return Cloud(session, region, "internal", retries=6)


def wait_until_up(host: Host) -> None:
    deadline = time.monotonic() + UP_SECONDS
    while down := host.down():
        if time.monotonic() > deadline:
            sys.exit(f"OpenStack lists as down: {', '.join(down)}")
        time.sleep(POLL_SECONDS)


def main(file: str) -> None:
    # A migration that has begun continues in Nova.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    settings = json.loads(pathlib.Path(file).read_text())
    host = Host(log_in(settings), settings["node"])
    actions = {
        "disable": host.disable,
        "migrate": lambda: migrate_all(host, settings["timeout"]),
        "confirm": lambda: migrate_all(host, settings["timeout"], {"confirm"}),
        "verify": lambda: wait_until_up(host),
        "enable": host.enable,
        "deleteService": host.delete_service,
        "deleteAgents": host.delete_agents,
    }
    for action in settings["actions"]:
        actions[action]()
    print(json.dumps({"host": host.state()}))


if __name__ == "__main__":
    try:
        main(*sys.argv[1:])
    except (ApiError, keystoneauth1.exceptions.ClientException) as error:
        sys.exit(str(error))
