import { isIPv4 } from "node:net";
import type { Endpoint } from "../components/service/definition";
import type { ServiceName, Settings } from "./schema";
import { services } from "./services";

/** Service -> workload -> address; the first one is that of the service itself. */
export const addresses = Object.fromEntries(
  services.map(({ name, endpoints }) => [name, endpoints]),
) as Record<ServiceName, Record<string, Endpoint>>;

/** All names under which clients find the services; none where the domain is an address. */
export const hostsOf = ({ services, domain }: Pick<Settings, "services" | "domain">): string[] =>
  isIPv4(domain)
    ? []
    : services.flatMap((service) => Object.values(addresses[service]).map(({ host }) => `${host}.${domain}`));
