import { environmentName, type Groups } from "./configuration";
import type { ServiceDescription } from "./description";
import type { EnvValues } from "./values";

/*
 * Limits of projects that Keystone keeps, and services ask for: https://docs.openstack.org/oslo.limit/latest/user/usage.html
 * Operators turn that on by options of each service; its description says then that it has `limits`.
 */

/** Group with whose options a service logs in to Keystone for them. */
export const limitsGroup = "oslo_limit";

/** The Secret with the id of the service's endpoint, which scripts/register.py puts there. */
export const limitsSecret = (service: string): string => `${service}-limits`;

/** The same as one of the service's own secrets. */
export const limitsSecrets = ({ limits }: ServiceDescription): ServiceDescription["secrets"] =>
  limits ? { limits: "filled" } : {};

/** What the group says beside the user: those of all projects are told to who reads the whole system. */
export const limitsOptions = (region: string): Groups[string] => ({
  system_scope: "all",
  region_name: region,
  valid_interfaces: ["internal"],
});

/**
 * For workloads only, which start after the endpoint is registered. By its id: oslo.limit before 2.9 fails to find it by
 * its type.
 */
export const limitsEnvironment = ({ name, limits }: ServiceDescription): EnvValues[] =>
  limits
    ? [{ name: environmentName(limitsGroup, "endpoint_id"), secret: limitsSecret(name), key: "endpoint_id" }]
    : [];

/** oslo.limit before 2.7 asks Keystone at its public URL, whatever the options say. Its workloads also need `caBundle`. */
export function limitsEgress({ limits }: ServiceDescription, keystone?: { publicUrl: string }): number[] {
  if (!limits || !keystone) return [];
  const { protocol, port } = new URL(keystone.publicUrl);
  return [Number(port || (protocol === "http:" ? 80 : 443))];
}
