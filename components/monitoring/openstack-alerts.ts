import type { Alert } from "./alerts";

export const capacityUsage = "max by (resource) (openstack_capacity_used / (openstack_capacity > 0))";
export const networkUsage = "max by (network, id) (openstack_network_ips_used / openstack_network_ips)";

/** Alerts on the state that OpenStack itself records. */
export const openstackAlerts = {
  ServiceDown: {
    expr: 'max by (service, binary, host) (openstack_service_up{status="enabled"}) == 0',
    seconds: 40,
    severity: "critical",
    summary: "{binary} on {host} is down",
    remedy: "kubectl get pods -n openstack -o wide -l app.kubernetes.io/name={service}",
  },
  NetworkAgentDown: {
    expr: `max by (binary, host) (ovn_agent_up) == 0
      unless on (host) openstack_service_up{binary="nova-compute", status="disabled"}`,
    seconds: 40,
    severity: "critical",
    summary: "{binary} on {host} is down",
    remedy: "openstack network agent list --host {host}",
  },
  CapacityLow: {
    expr: `${capacityUsage} > 0.85`,
    seconds: 60,
    severity: "warning",
    summary: "More than 85 % of {resource} on the enabled compute nodes is allocated",
    remedy: "add compute nodes; docs/configure/compute.md",
  },
  NetworkAddressesLow: {
    expr: `${networkUsage} > 0.85`,
    seconds: 60,
    severity: "warning",
    summary: "More than 85 % of the IPv4 addresses of network {network} are in use",
    remedy: "openstack ip availability show {id}",
  },
  ResourcesInError: {
    expr: "max by (service, kind) (openstack_resources_failed) > 0",
    seconds: 60,
    severity: "warning",
    summary: "At least one {kind} has entered an error state in the last hour",
    remedy: "kubectl logs -n openstack -l app.kubernetes.io/name={service}",
  },
  ResourcesStuck: {
    expr: "max by (service, kind) (openstack_resources_stuck) > 0",
    seconds: 60,
    severity: "warning",
    summary: "At least one {kind} has been in a transitional state for an hour",
    remedy: "kubectl logs -n openstack -l app.kubernetes.io/name={service}",
  },
} satisfies Record<string, Alert>;
