"""Migrates a node's instances, one at a time, as nova-compute does by default. All state is in Nova."""

import time
from collections.abc import Container

from cloud_apis import ApiError, Json
from node_host import HOST, TASK, Host

POLL_SECONDS = 3

REQUESTS = {
    "live-migrate": {"os-migrateLive": {"host": None, "block_migration": "auto"}},
    "cold-migrate": {"migrate": None},
    "confirm": {"confirmResize": None},
}


class MigrationError(Exception):
    pass


def migrate_all(host: Host, timeout: int, steps: Container[str] = (*REQUESTS, "wait")) -> None:
    """Repeats until no instance has one of the steps left. A failure blocks only its own instance."""
    while pending := [instance for instance in host.instances() if instance.get("step") in steps]:
        for instance in sorted(pending, key=lambda one: one["step"] == "wait"):
            print(f"  {instance['step']} {instance['id']}", flush=True)
            try:
                run_step(host, instance, timeout)
            except (ApiError, MigrationError) as error:
                host.failures[instance["id"]] = str(error)


def run_step(host: Host, instance: Json, timeout: int) -> None:
    step, path = instance["step"], f"/servers/{instance['id']}"
    server = host.read_instance(instance["id"])
    # Its owner may have acted since it was listed. Cold migration would restart an instance that runs by now.
    if not server or server["status"] != instance["status"]:
        return
    # Nova refuses during a task, such as a snapshot. The next pass continues after it.
    if step == "wait" or server[TASK]:
        settle(host, instance | {"step": "wait"}, timeout)
        return
    # A resize or an operator has moved it since it was listed.
    if step != "confirm" and server[HOST] != host.name:
        return
    request = host.cloud.compute.post(f"{path}/action", REQUESTS[step]).headers["x-openstack-request-id"]
    server = settle(host, instance, timeout)
    if not server or (server[HOST] != host.name and server["status"] != "ERROR"):
        if server and step == "cold-migrate":
            # At once: until then, its owner cannot start it.
            run_step(host, instance | {"step": "confirm", "status": "VERIFY_RESIZE"}, timeout)
        return
    # Nova records the reason just after it has reset the task state.
    time.sleep(POLL_SECONDS)
    events = host.cloud.compute.get(f"{path}/os-instance-actions/{request}")["instanceAction"]["events"]
    reason = next((event["details"] for event in events if event.get("details")), "see Nova's logs")
    raise MigrationError(f"{step} failed ({request}): {reason}")


def settle(host: Host, instance: Json, timeout: int) -> Json | None:
    """The instance once Nova has finished with it, or None if it was deleted."""
    # A confirmation has no task state.
    busy = {"BUILD", "VERIFY_RESIZE"} if instance["step"] == "confirm" else {"BUILD"}
    deadline = time.monotonic() + timeout
    while (server := host.read_instance(instance["id"])) and (server[TASK] or server["status"] in busy):
        if time.monotonic() > deadline:
            raise MigrationError(f"still {server[TASK] or server['status']} after {timeout} s")
        time.sleep(POLL_SECONDS)
    return server
