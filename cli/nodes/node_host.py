"""A node as Nova and Neutron see it."""

import moved_lock
from cloud_apis import ApiError, Cloud, Json, quote
from node_groups import affinity_groups, aggregates_of
from node_keys import needs_owner

# By this reason, `undrain` tells its own work from an operator's or Masakari's.
REASON = "genestack node drain"
TASK = "OS-EXT-STS:task_state"
HOST = "OS-EXT-SRV-ATTR:host"
POWERED_OFF = 4
# The nova-compute of bare metal nodes, which takes no other instances.
IRONIC_HOST = "nova-compute-ironic-0"
ENDED = {"completed", "confirmed", "reverted", "cancelled", "done", "error", "failed"}

STEPS = {"ACTIVE": "live-migrate", "PAUSED": "live-migrate", "SHUTOFF": "cold-migrate"}
FIXES = {
    "ERROR": "reboot it with --hard, or delete it",
    "RESCUE": "unrescue it",
    "SHELVED": "offload it",
    "SUSPENDED": "resume it",
    "VERIFY_RESIZE": "confirm or revert its resize",
}
KEYS_SECTION = "docs/operate/node-maintenance.md#encrypted-volumes-and-vtpms"
AFFINITY_SECTION = "docs/operate/node-maintenance.md#affinity-groups"


class Host:
    def __init__(self, cloud: Cloud, name: str) -> None:
        self.cloud = cloud
        self.name = name
        # Instance ID -> why its migration failed.
        self.failures: dict[str, str] = {}

    def _services(self) -> list[Json]:
        if not self.cloud.has("compute"):
            return []
        services = self.cloud.compute.get("/os-services", binary="nova-compute")["services"]
        return [require_complete(one) if one["host"] == self.name else one for one in services]

    def _agents(self) -> list[Json]:
        return self.cloud.network.get("/agents")["agents"] if self.cloud.has("network") else []

    def _own(self, records: list[Json]) -> list[Json]:
        return [record for record in records if record["host"] == self.name]

    def disable(self) -> None:
        for service in self._own(self._services()):
            # nova-compute disables itself with such a reason while libvirt is unreachable, and enables itself again.
            if service["status"] == "enabled" or (service["disabled_reason"] or "").startswith("AUTO: "):
                fields = {"status": "disabled", "disabled_reason": REASON}
                self.cloud.compute.put(f"/os-services/{service['id']}", fields)

    def enable(self) -> None:
        for service in self._own(self._services()):
            if service["disabled_reason"] == REASON:
                self.cloud.compute.put(f"/os-services/{service['id']}", {"status": "enabled"})

    def delete_service(self) -> None:
        for service in self._own(self._services()):
            self.cloud.compute.delete(f"/os-services/{service['id']}")

    def delete_agents(self) -> None:
        for agent in self._own(self._agents()):
            self.cloud.network.delete(f"/agents/{quote(agent['id'])}")

    def down(self) -> list[str]:
        return [record["binary"] for record in self._own(self._services() + self._agents()) if not is_up(record)]

    def read_instance(self, instance_id: str) -> Json | None:
        try:
            return require_complete(self.cloud.compute.get(f"/servers/{instance_id}")["server"])
        except ApiError as error:
            if error.status == 404:
                return None
            raise

    def _unfinished_migrations(self) -> list[Json]:
        """Of the newest 1,000 from or to the node, newest first."""
        if not self.cloud.has("compute"):
            return []
        history = self.cloud.compute.get("/os-migrations", host=self.name)["migrations"]
        return [one for one in history if one["status"] not in ENDED]

    def _stale_migrations(self, instances: list[Json]) -> list[Json]:
        """Those whose instances no longer need the node. Nova refuses to delete its service while they are unfinished."""
        needed = {instance["id"] for instance in instances}
        return [
            {"id": one["uuid"], "instance": one["instance_uuid"], "status": one["status"]}
            for one in self._unfinished_migrations()
            if one["instance_uuid"] not in needed
        ]

    def _soft_deleted(self) -> list[str]:
        """Nova lists them only among the deleted instances, but refuses to delete their node's service."""
        query = {"all_tenants": True, "host": self.name, "deleted": True, "status": "SOFT_DELETED"}
        servers = self.cloud.compute.list("/servers/detail", "servers", **query)
        return [server["id"] for server in servers if server["status"] == "SOFT_DELETED"]

    def instances(self) -> list[Json]:
        """Those that need the node, each with its next step or with what blocks it."""
        if not self.cloud.has("compute"):
            return []
        # Read first, so that an instance that arrives meanwhile is in one of the lists.
        migrations = {one["instance_uuid"]: one for one in reversed(self._unfinished_migrations())}
        servers = self.cloud.compute.list("/servers/detail", "servers", all_tenants=True, host=self.name)
        for instance_id in {*migrations, *self.failures} - {server["id"] for server in servers}:
            server = self.read_instance(instance_id)
            if not server:
                continue
            is_moving = server[TASK] or server["status"] == "VERIFY_RESIZE"
            # Nova leaves stale records of migrations behind.
            if is_moving or server[HOST] == self.name or (instance_id in self.failures and server["status"] == "ERROR"):
                servers.append(server)
        groups = self._binding_groups({server["id"] for server in servers if server[HOST] == self.name})
        return [
            {key: server[key] for key in ("id", "name", "status")}
            | {"isOnNode": server[HOST] == self.name}
            | self._next(server, migrations.get(server["id"]), groups.get(server["id"]))
            for server in servers
        ]

    def _binding_groups(self, own: set[str]) -> dict[str, str]:
        """Instance ID -> its affinity group, if that has no other node. The scheduler accepts only the group's nodes."""
        return {
            member: group["id"]
            for group in (affinity_groups(self.cloud) if own else [])
            if own.intersection(group["members"])
            and not any((self.read_instance(other) or {}).get(HOST) for other in set(group["members"]) - own)
            for member in group["members"]
        }

    def _next(self, server: Json, migration: Json | None, group: str | None) -> Json:
        status = server["status"]
        if server["id"] in self.failures:
            return {"blocker": self.failures[server["id"]]}
        # The lock does not stop an administrator.
        if moved_lock.has_moved(server.get("locked_reason")):
            return {"blocker": f"it has moved since the restored backup; see {moved_lock.SECTION}", "hasMoved": True}
        if status in {"RESIZE", "VERIFY_RESIZE"} and migration and self._is_own(server, migration):
            return {"step": "confirm"}
        if server[TASK] or status == "BUILD":
            return {"step": "wait"}
        if group and status in STEPS:
            return {"blocker": f"affinity group {group} binds it to this node; see {AFFINITY_SECTION}", "isBound": True}
        # Unlike a live migration, it would fail after the instance has left the node, and end in ERROR.
        if STEPS.get(status) == "cold-migrate" and needs_owner(self.cloud, server):
            return {"blocker": f"its keys are in project {server['tenant_id']}; see {KEYS_SECTION}"}
        return {"step": STEPS[status]} if status in STEPS else {"blocker": FIXES.get(status, "Nova cannot migrate it")}

    def _is_own(self, server: Json, migration: Json) -> bool:
        """Whether it is a cold migration as a drain starts them. Only its owner may confirm a resize."""
        return (
            migration["migration_type"] == "migration"
            and migration["source_compute"] == self.name
            and migration["user_id"] == self.cloud.session.get_user_id()
            and server["OS-EXT-STS:power_state"] == POWERED_OFF
        )

    def state(self) -> Json:
        services, agents = self._services(), self._agents()
        others = [record for record in services + agents if record["host"] != self.name and is_up(record)]
        service = next(iter(self._own(services)), None)
        is_foreign = service and service["status"] == "disabled" and service["disabled_reason"] != REASON
        instances = self.instances()
        return {
            "service": service and {
                "isUp": is_up(service),
                "isEnabled": service["status"] == "enabled",
                "disabledByOthers": (service["disabled_reason"] or "no reason given") if is_foreign else None,
            },
            "agents": [agent["binary"] for agent in self._own(agents)],
            "instances": instances,
            "staleMigrations": self._stale_migrations(instances),
            "softDeleted": self._soft_deleted() if service else [],
            "aggregates": aggregates_of(self.cloud, self.name) if service else [],
            "hasOtherHypervisor": any(one.get("status") == "enabled" and one["host"] != IRONIC_HOST for one in others),
            "hasOtherGateway": any(record.get("agent_type") == "OVN Controller Gateway agent" for record in others),
        }


def require_complete(record: Json) -> Json:
    """Nova answers with a partial service or instance when it cannot read the cell's database."""
    if record["status"] == "UNKNOWN":
        raise ApiError(503, "Nova cannot read its cell database; fix: check MariaDB and the log of nova-api")
    return record


def is_up(record: Json) -> bool:
    return record.get("state") == "up" or record.get("alive", False)
