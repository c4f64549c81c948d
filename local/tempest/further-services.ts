import type { Sections } from "./configuration";
import type { Facts } from "./facts";
import type { Resources } from "./resources";

/** Options of the plugins for services that a cloud has where its settings name them. */
export const furtherPlugins = (
  { microversions }: Facts,
  { clusterImage, flavors, publicNetwork }: Resources,
): Sections => ({
  dns_feature_enabled: { api_v2_quotas: true, api_v2_root_recordsets: true, bug_1932026_fixed: true },
  load_balancer: {
    provider: "ovn",
    enabled_provider_drivers: "ovn:OVN",
    // Seconds: OVN needs no server for a load balancer.
    build_interval: 1,
    check_interval: 1,
    lb_build_interval: 1,
    log_user_roles: false,
  },
  // What OVN's load balancers can do: https://docs.openstack.org/ovn-octavia-provider/latest/admin/driver.html
  "loadbalancer-feature-enabled": {
    not_implemented_is_error: false,
    l7_protocol_enabled: false,
    pool_algorithms_enabled: false,
    session_persistence_enabled: false,
    terminated_tls_enabled: false,
    prometheus_listener_enabled: false,
  },
  magnum: {
    image_id: clusterImage,
    nic_id: publicNetwork?.id,
    flavor_id: flavors?.[0],
    master_flavor_id: flavors?.[0],
    copy_logs: false,
  },
  baremetal: {
    max_microversion: microversions.baremetal,
    enabled_hardware_types: ["fake-hardware", "redfish"],
    enabled_boot_interfaces: ["fake", "redfish-virtual-media"],
    enabled_deploy_interfaces: ["direct", "ramdisk", "fake"],
  },
  // Its client trusts the authorities of the package certifi, and cannot be told of another.
  telemetry: { disable_ssl_certificate_validation: true },
  // Run this set last, on a cloud that you can destroy. It leaves the host in Blazar's pool, under the trust of a deleted user.
  resource_reservation: { flavor_instance_plugin: false },
});
