"""Tells Masakari of compute nodes that are lost, so that their servers start on others.

A node is lost once Kubernetes has missed it for a minute and Nova misses it as well: if only one of the two does, the way
there may be broken, and servers run on. Masakari knows the nodes that Nova knows. They are in segments by their zones.

Both also miss a node that is only partitioned, whose instances still write to their disks. So a lost node is evacuated only once it
is fenced. With FENCING=taint, Kubernetes' out-of-service taint confirms that; with FENCING=external, the site guarantees it.

Usage: lost_nodes.py CONFIGURATION REGION FENCING
"""

import calendar
import pathlib
import signal
import sys
import time
import typing

import keystoneauth1.adapter
import keystoneauth1.exceptions
import kubernetes_api
import moved_lock
import own_user

Api = keystoneauth1.adapter.Adapter
Node = dict[str, typing.Any]

ZONE = "topology.kubernetes.io/zone"
# https://kubernetes.io/docs/concepts/cluster-administration/node-shutdown/#non-graceful-node-shutdown
OUT_OF_SERVICE = "node.kubernetes.io/out-of-service"
# As long as Kubernetes itself waits before it starts the pods of such a node elsewhere.
PATIENCE = 60
INTERVAL = 10
# In UTC, as Kubernetes has it and Masakari expects it.
TIME = "%Y-%m-%dT%H:%M:%S"


def is_missed(node: Node, now: float) -> bool:
    """Whether Kubernetes has not heard of a node for too long."""
    ready = next((one for one in node["status"].get("conditions", []) if one["type"] == "Ready"), None)
    # Only a live kubelet reports False, as when its container runtime is down. The node's instances then keep writing.
    if ready is None or ready["status"] != "Unknown":
        return False
    return now - calendar.timegm(time.strptime(ready["lastTransitionTime"], f"{TIME}Z")) >= PATIENCE


def is_fenced(node: Node, fencing: str) -> bool:
    return fencing == "external" or any(taint["key"] == OUT_OF_SERVICE for taint in node["spec"].get("taints", []))


def segment_of(node: Node) -> str:
    return node["metadata"].get("labels", {}).get(ZONE, "nodes")


def hosts_of(masakari: Api) -> dict[str, dict[str, typing.Any]]:
    """What Masakari knows of nodes, by their names."""
    segments = masakari.get("/segments").json()["segments"]
    hosts = [masakari.get(f"/segments/{one['uuid']}/hosts").json()["hosts"] for one in segments]
    return {host["name"]: host for some in hosts for host in some}


def register(masakari: Api, name: str, segment: str) -> None:
    known = {one["name"]: one["uuid"] for one in masakari.get("/segments").json()["segments"]}
    if segment not in known:
        new = {"name": segment, "recovery_method": "auto", "service_type": "COMPUTE"}
        known[segment] = masakari.post("/segments", json={"segment": new}).json()["segment"]["uuid"]
    host = {"name": name, "type": "COMPUTE", "control_attributes": "kubernetes"}
    masakari.post(f"/segments/{known[segment]}/hosts", json={"host": host})
    print(f"{name} is in segment {segment}", flush=True)


def notify(masakari: Api, name: str, now: float) -> None:
    payload = {"event": "STOPPED", "cluster_status": "OFFLINE", "host_status": "NORMAL"}
    notification = {
        "type": "COMPUTE_HOST",
        "hostname": name,
        "generated_time": time.strftime(TIME, time.gmtime(now)),
        "payload": payload,
    }
    try:
        masakari.post("/notifications", json={"notification": notification})
        print(f"{name} is lost", flush=True)
    except keystoneauth1.exceptions.Conflict:
        print(f"Masakari already knows that {name} is lost", flush=True)


def is_drained(nova: Api, service: dict[str, typing.Any]) -> bool:
    """Such a node has nothing to recover. Masakari would keep it disabled and unprotected after a planned reboot."""
    query = {"all_tenants": 1, "host": service["host"], "limit": 1}
    return service["status"] == "disabled" and not nova.get("/servers", params=query).json()["servers"]


def has_moved_instances(nova: Api, name: str) -> bool:
    """Masakari evacuates locked instances too, which would start second copies of these."""
    # An owner may give any reason, and must not keep the node from being evacuated.
    query = {"all_tenants": 1, "host": name, "locked_by": "admin"}
    servers = nova.get("/servers/detail", params=query, microversion="2.73").json()["servers"]
    return any(moved_lock.has_moved(server.get("locked_reason")) for server in servers)


def watch(masakari: Api, nova: Api, now: float, fencing: str) -> None:
    nodes = {node["metadata"]["name"]: node for node in kubernetes_api.call("/api/v1/nodes")["items"]}
    services = nova.get("/os-services", params={"binary": "nova-compute"}).json()["services"]
    computes = {service["host"]: service for service in services}
    hosts = hosts_of(masakari)
    compute_nodes = nodes.keys() & computes.keys()
    # First, so that nothing else keeps it from that.
    for name in compute_nodes & hosts.keys():
        is_lost = computes[name]["state"] == "down" and is_missed(nodes[name], now)
        if not is_lost or hosts[name]["on_maintenance"] or is_drained(nova, computes[name]):
            continue
        if not is_fenced(nodes[name], fencing):
            print(f"{name} is lost; to evacuate it, power it off and taint it with {OUT_OF_SERVICE}", flush=True)
        elif has_moved_instances(nova, name):
            print(f"{name} is lost, but is not evacuated; see {moved_lock.SECTION}", flush=True)
        else:
            notify(masakari, name, now)
    for name in compute_nodes - hosts.keys():
        register(masakari, name, segment_of(nodes[name]))
    for name in hosts.keys() - computes.keys():
        masakari.delete(f"/segments/{hosts[name]['failover_segment_id']}/hosts/{hosts[name]['uuid']}")
        print(f"{name} is no longer a compute node", flush=True)


def main(configuration: str, region: str, fencing: str) -> None:
    # The first process of a container ignores signals that it has no handler for.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit())
    masakari, nova = (own_user.api(configuration, region, service) for service in ("instance-ha", "compute"))
    while True:
        pathlib.Path("/tmp/tried").touch()
        try:
            watch(masakari, nova, time.time(), fencing)
            pathlib.Path("/tmp/watched").touch()
        except (keystoneauth1.exceptions.ClientException, OSError) as error:
            # A service that is away, or one of them just when a node is lost.
            print(f"retrying in {INTERVAL} s: {error}", flush=True)
        time.sleep(INTERVAL)


if __name__ == "__main__":
    main(*sys.argv[1:])
