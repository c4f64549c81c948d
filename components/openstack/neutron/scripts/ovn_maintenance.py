"""Makes Neutron's OVN maintenance worker apply the current DHCP options to existing subnets when it starts.

OVN stores the DNS servers, lease time and domain of each subnet. Neutron rewrites them only when the subnet changes, or when it
lacks one of the global DHCP options. A subnet would therefore keep the value of an option that was changed or removed.

Usage: ovn_maintenance.py NEUTRON-OVN-MAINTENANCE-WORKER OPTION...    until 2024.2, neutron_server.py imports it instead
"""

import runpy
import sys
from typing import Any

import wrapt


# Not before eventlet has patched the standard library.
@wrapt.when_imported("neutron.plugins.ml2.drivers.ovn.mech_driver.ovsdb.maintenance")
def refresh_all_subnets(maintenance: Any) -> None:
    @maintenance.has_lock_periodic(spacing=maintenance.ovn_const.MAINTENANCE_ONE_RUN_TASK_SPACING, run_immediately=True)
    def refresh_dhcp_options(self: Any) -> None:
        context = maintenance.n_context.get_admin_context()
        client = self._ovn_client
        for listed in client._plugin.get_subnets(context, {"enable_dhcp": [True]}, fields=["id"]):
            try:
                # Read only now, because users may change or delete it while earlier ones are refreshed.
                subnet = client._plugin.get_subnet(context, listed["id"])
                client.update_subnet(context, subnet, client._plugin.get_network(context, subnet["network_id"]))
            except Exception:
                maintenance.LOG.exception("Cannot refresh the DHCP options of subnet %s", listed["id"])
        raise maintenance.periodics.NeverAgain

    maintenance.DBInconsistenciesPeriodics.check_global_dhcp_opts = refresh_dhcp_options


if __name__ == "__main__":
    del sys.argv[0]
    runpy.run_path(sys.argv[0], run_name="__main__")
