import type { CatalogEntry, ServiceDescription } from "./description";

/** What decides on the URLs of Services. */
interface Inside {
  namespace: string;
  /** Whether services speak TLS with each other. */
  internalTls?: object;
}

/** URL of a Service, without path. */
export const originOf = (service: string, port: number, { namespace, internalTls }: Inside): string =>
  `${internalTls ? "https" : "http"}://${service}.${namespace}.svc:${port}`;

/** URL of an OpenStack service inside the cluster. */
export const internalUrl = (
  { name, workloads }: ServiceDescription,
  inside: Inside,
  { workload, path = "" }: Pick<CatalogEntry, "workload" | "path">,
): string => `${originOf(`${name}-${workload}`, workloads[workload]!.port!, inside)}${path}`;

/** Ports of services, whose URLs are given by service type. */
export const portsOf = (services: { endpoints: Record<string, string> }[]): number[] =>
  services.flatMap(({ endpoints }) => Object.values(endpoints).map((url) => Number(new URL(url).port)));
