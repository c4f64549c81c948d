import { network } from "../node";

export interface Service {
  spec: { healthCheckNodePort?: number; ports?: { protocol: string; port: number; nodePort?: number }[] };
  status: { loadBalancer: { ingress?: unknown[] } };
}

const chain = `ip ${network.bridge} load-balancer`;
const timeoutMilliseconds = 2000;

/**
 * An nftables script that sends this machine's connections to the NodePorts of healthy nodes, as an external load
 * balancer does. kube-proxy alone would use a lost node until it is NotReady; it still handles Services without a rule.
 */
export async function balancingScript(services: Service[], nodeAddresses: string[]): Promise<string> {
  const rules = await Promise.all(services.map((service) => rulesOf(service, nodeAddresses)));
  return [
    // Before kube-proxy's chain at -100: the first DNAT wins.
    `add chain ${chain} { type nat hook output priority -105; }`,
    `flush chain ${chain}`,
    ...rules.flat().map((rule) => `add rule ${chain} ${rule}`),
    "",
  ].join("\n");
}

async function rulesOf({ spec, status }: Service, nodeAddresses: string[]): Promise<string[]> {
  const { healthCheckNodePort, ports = [] } = spec;
  if (!healthCheckNodePort || !status.loadBalancer.ingress) return [];
  const results = await Promise.all(nodeAddresses.map((address) => isHealthy(address, healthCheckNodePort)));
  const healthy = nodeAddresses.filter((_, index) => results[index]);
  if (healthy.length === 0) return [];
  return ports
    .filter(({ nodePort }) => nodePort)
    .map(({ protocol, port, nodePort }) => {
      const match = `ip daddr ${network.machine} ${protocol.toLowerCase()} dport ${port}`;
      const backends = healthy.map((address, index) => `${index} : ${address} . ${nodePort}`);
      return `${match} dnat ip addr . port to numgen random mod ${healthy.length} map { ${backends.join(", ")} }`;
    });
}

/** kube-proxy answers 200 while its node has a ready endpoint of the Service. */
async function isHealthy(address: string, port: number): Promise<boolean> {
  const signal = AbortSignal.timeout(timeoutMilliseconds);
  try {
    return (await fetch(`http://${address}:${port}/healthz`, { method: "HEAD", signal })).ok;
  } catch {
    return false;
  }
}
