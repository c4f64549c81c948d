"""Makes the load balancers in OVN's northbound database match Octavia's database. Runs in the pod of Octavia's API.

Deletes those that Octavia does not know, and recreates those that are missing or have other listeners, pools, members or
health monitors. Neutron's sync leaves load balancers alone.
"""

import os
import re
import sys
from collections import defaultdict
from collections.abc import Callable
from typing import Any

import sqlalchemy
from octavia.common import service
from octavia_lib.api.drivers import data_models, driver_lib
from ovn_octavia_provider import driver
from ovn_octavia_provider.common import constants

UUID = r"[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}"
CHILD = re.compile(rf"(?:listener|pool|member)_({UUID})")


def read_statuses() -> dict[str, str]:
    query = "SELECT id, provisioning_status FROM load_balancer WHERE provisioning_status <> 'DELETED' AND provider = 'ovn'"
    with sqlalchemy.create_engine(os.environ["OS_DATABASE__CONNECTION"]).connect() as connection:
        return {row.id: row.provisioning_status for row in connection.execute(sqlalchemy.text(query))}


def read_load_balancer(lb_id: str) -> data_models.LoadBalancer:
    """The driver agent returns the children as dicts, and the provider needs models."""
    lb = driver_lib.DriverLibrary().get_loadbalancer(lb_id)
    lb.listeners = [data_models.Listener.from_dict(listener) for listener in lb.listeners or []]
    lb.pools = [data_models.Pool.from_dict(pool) for pool in lb.pools or []]
    for pool in lb.pools:
        # Listeners name their default pool. With both references the provider appends the pool twice, and forwards nothing.
        pool.listener_id = None
        pool.members = [data_models.Member.from_dict(member) for member in pool.members or []]
        pool.healthmonitor = data_models.HealthMonitor.from_dict(pool.healthmonitor) if pool.healthmonitor else None
    return lb


def children_in_octavia(lb: data_models.LoadBalancer) -> set[str]:
    return {
        *(listener.listener_id for listener in lb.listeners),
        *(pool.pool_id for pool in lb.pools),
        *(member.member_id for pool in lb.pools for member in pool.members),
        *(pool.healthmonitor.healthmonitor_id for pool in lb.pools if pool.healthmonitor),
    }


def children_in_ovn(rows: list[Any]) -> set[str]:
    children: set[str] = set()
    for row in rows:
        children.update(CHILD.findall(str(row.external_ids)))
        children.update(re.findall(UUID, row.external_ids.get(constants.LB_EXT_IDS_HMS_KEY, "")))
    return children


def read_rows(northbound: Any) -> dict[str, list[Any]]:
    """Octavia's rows by load balancer, one for each protocol. Those of Neutron's port forwarding have no VIP port."""
    rows = defaultdict(list)
    for row in northbound.db_list_rows("Load_Balancer").execute(check_error=True):
        if constants.LB_EXT_IDS_VIP_PORT_ID_KEY in row.external_ids:
            rows[row.name].append(row)
    return rows


def delete_rows(northbound: Any, rows: list[Any]) -> None:
    """Switches and routers hold weak references to them."""
    for row in rows:
        northbound.lb_del(row.uuid, if_exists=True).execute(check_error=True)


def recreate(provider: driver.OvnProviderDriver, lb: data_models.LoadBalancer) -> None:
    """Replays the creation of a fully populated load balancer, for providers before 2025.1, which have no sync."""
    helper = provider._ovn_helper

    def handle(request: dict) -> None:
        # The provider fails on the members of an empty pool.
        if not request["info"]:
            return
        status = helper._lb_request_func_maps[request["type"]](request["info"]) or {}
        if any(one.get("provisioning_status") == "ERROR" for group in status.values() for one in group):
            raise RuntimeError(f"{request['type']} failed")

    # The provider's own thread would only log a failure, after deleting the VIP port and with it the floating IP's association.
    helper.add_request = handle
    helper.delete_port = lambda _port_id: None
    provider.loadbalancer_create(lb)
    for port_id in [lb.vip_port_id, *(vip["port_id"] for vip in lb.additional_vips or [])]:
        port = helper.ovn_nbdb_api.lookup("Logical_Switch_Port", port_id)
        if floating_ip := port.external_ids.get(constants.OVN_PORT_FIP_EXT_ID_KEY):
            helper.vip_port_update_handler(port, floating_ip, constants.REQ_INFO_ACTION_ASSOCIATE)


def sync(provider: driver.OvnProviderDriver, failures: dict[str, Exception]) -> None:
    """By itself, the provider's sync stops at the first failure, and an empty pool is one."""

    def guarded(step: Callable) -> Callable:
        def run(lb: data_models.LoadBalancer) -> None:
            for pool in lb.pools or []:
                pool.members = pool.members or []
            try:
                step(lb)
            except Exception as error:  # noqa: BLE001 - one failure must not keep the others down.
                failures[lb.loadbalancer_id] = error

        return run

    provider._ensure_loadbalancer = guarded(provider._ensure_loadbalancer)
    provider._fip_sync = guarded(provider._fip_sync)
    provider.do_sync(provider="ovn")


def repair(provider: driver.OvnProviderDriver, lb_id: str, rows: list[Any]) -> bool:
    """Returns whether OVN differed. A provider with a sync recreates the load balancer there."""
    northbound = provider._ovn_helper.ovn_nbdb_api
    lb = read_load_balancer(lb_id)
    if rows and children_in_ovn(rows) == children_in_octavia(lb):
        return False
    delete_rows(northbound, rows)
    if not hasattr(provider, "do_sync"):
        try:
            recreate(provider, lb)
        except Exception:
            # So that the next run does not take a partial load balancer for a complete one.
            delete_rows(northbound, read_rows(northbound)[lb_id])
            raise
    return True


def main() -> None:
    service.prepare_service(["octavia"])
    provider = driver.OvnProviderDriver()
    northbound = provider._ovn_helper.ovn_nbdb_api
    # OVN first, so that a load balancer that is created meanwhile is not taken for an orphan.
    rows = read_rows(northbound)
    statuses = read_statuses()
    for lb_id in rows.keys() - statuses.keys():
        delete_rows(northbound, rows[lb_id])
        print(f"Deleted load balancer {lb_id} from OVN: it is not in the backup.")
    repaired: set[str] = set()
    failures: dict[str, Exception] = {}
    for lb_id in (lb_id for lb_id, status in statuses.items() if status == "ACTIVE"):
        try:
            if repair(provider, lb_id, rows[lb_id]):
                repaired.add(lb_id)
        except Exception as error:  # noqa: BLE001 - one failure must not keep the others down.
            failures[lb_id] = error
    if hasattr(provider, "do_sync"):
        sync(provider, failures)
    for lb_id in repaired - failures.keys():
        print(f"Recreated load balancer {lb_id} in OVN.")
    if failures:
        sys.exit("\n".join(f"load balancer {lb_id}: {error}" for lb_id, error in failures.items()))


if __name__ == "__main__":
    main()
