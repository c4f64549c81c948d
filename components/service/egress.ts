import { withoutHostBits } from "../../lib/cidr";
import { apiPorts } from "../../releases/services";
import { amqpPorts } from "../infrastructure/rabbitmq";
import type { Egress, ServiceDescription, WebAccess } from "./description";
import { limitsEgress } from "./limits";
import type { Surroundings } from "./surroundings";
import type { ServiceValues } from "./values";

type Rules = NonNullable<ServiceValues["egress"]>;

/** The egress rules of a service's pods. The chart adds DNS, over UDP and TCP, which also covers Designate. */
export function egressRules(description: ServiceDescription, surroundings: Surroundings): Rules {
  const { egress = [], web, limits, callsGateway } = description;
  const { namespace, keystone } = surroundings;
  const declared = [...new Set([...egress, ...limitsEgress(description, keystone)])];
  return [
    ...namespacePorts(description, surroundings).map((port) => ({ port, namespace })),
    ...(limits || callsGateway ? gatewayRules(surroundings) : []),
    ...declared.flatMap(rulesOf),
    ...(web ? web.ports.map((port) => ({ port, blocks: webServers(web) })) : []),
  ];
}

/** Policies see the pod's port. It equals the Service's port, because the HAProxy sidecar listens on that one. */
function namespacePorts(
  { workloads, calls = [], peers = [] }: ServiceDescription,
  { database, queue, cache, keystone }: Surroundings,
): number[] {
  const ports = [
    ...(database ? [database.port] : []),
    ...(database?.readerPort && Object.values(workloads).some(({ replicaReads }) => replicaReads)
      ? [database.readerPort]
      : []),
    // When internalTls changes, old pods still use the other port, and oslo.messaging cannot shut down while it is disconnected.
    ...(queue ? [...amqpPorts, queue.port] : []),
    ...cache.servers.map((server) => Number(server.split(":")[1])),
    ...(keystone ? [Number(new URL(keystone.internalUrl).port)] : []),
    ...Object.values(workloads).flatMap(({ port }) => port ?? []),
    ...calls.map((service) => apiPorts[service]),
    ...peers,
  ];
  return [...new Set(ports)];
}

/**
 * The load balancer's address is translated to an Envoy pod before policies apply, and Envoy Gateway serves the listeners
 * 80 and 443 on these unprivileged ports.
 */
export const envoy = { namespace: "operators", http: 10080, https: 10443 };

function gatewayRules({ gateway, publicUrl }: Surroundings): Rules {
  if (!gateway) return [];
  return [{ port: publicUrl.startsWith("http:") ? envoy.http : envoy.https, namespace: envoy.namespace }];
}

export function rulesOf(entry: Egress): Rules {
  if (typeof entry === "number") return [{ port: entry }];
  if (Array.isArray(entry)) return [{ port: entry[0], endPort: entry[1] }];
  if ("namespace" in entry) return [{ port: entry.port, namespace: entry.namespace }];
  // A rule without destinations would allow all of them.
  if (entry.cidrs.length === 0) return [];
  return [{ port: entry.port, blocks: entry.cidrs.map(blockOf) }];
}

/** From 1.36, Kubernetes refuses a CIDR with host bits. */
const blockOf = (cidr: string): { cidr: string } => ({ cidr: withoutHostBits(cidr) });

/** Private, carrier-grade NAT and link-local ranges: https://www.iana.org/assignments/iana-ipv4-special-registry */
const notOnTheInternet = {
  v4: ["10.0.0.0/8", "100.64.0.0/10", "169.254.0.0/16", "172.16.0.0/12", "192.168.0.0/16"],
  v6: ["fc00::/7", "fe80::/10"],
};

const webServers = ({ private: ranges = [] }: WebAccess) => [
  { cidr: "0.0.0.0/0", except: notOnTheInternet.v4 },
  { cidr: "::/0", except: notOnTheInternet.v6 },
  ...ranges.map(blockOf),
];
