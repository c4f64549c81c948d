import { UserError } from "../../lib/error";
import { network } from "../node/node";
import { services } from "./options";

/** What clients need to know of a cloud, as the generator reads it. */
export interface LoadedCloud {
  /** The only host that the generator speaks to. */
  address: string;
  /** Names that stand for the address. */
  names: string[];
  /** Public URL of each service. */
  endpoints: Record<string, string>;
  region: string;
  user: string;
  password: string;
  project: string;
  domain: string;
}

/**
 * The cloud of a stack's outputs; one that is not on the local cluster is refused.
 *
 * @param names that lead to the local cluster
 */
export function localCloud(stack: string, outputs: Record<string, unknown>, names: string[]): LoadedCloud {
  const endpoints = (outputs.endpoints ?? {}) as Record<string, string>;
  if (!endpoints.keystone)
    throw new UserError(`the stack ${stack} has no cloud to put load on`, {
      why: "its outputs have no Keystone endpoint",
      remedy: `make up STACK=${stack}, or another STACK`,
    });
  const elsewhere = Object.entries(endpoints).filter(
    ([, url]) => ![network.machine, ...names].includes(new URL(url).hostname),
  );
  if (elsewhere.length > 0)
    throw new UserError("make load works only with the local cluster", {
      why: `${elsewhere.map(([name, url]) => `${name} is at ${url}`).join(", ")}, and not at ${network.machine}`,
      remedy: "make up, on the local cluster",
    });
  return {
    address: network.machine,
    names,
    endpoints,
    region: outputs.region as string,
    user: "admin",
    password: outputs.adminPassword as string,
    project: "admin",
    domain: "Default",
  };
}

/** The services to put load on: those asked for, or all for which there are clients. */
export function chooseServices(asked: string[], { endpoints }: Pick<LoadedCloud, "endpoints">): string[] {
  const there = services.filter((name) => endpoints[name]);
  const missing = asked.filter((name) => !endpoints[name]);
  if (missing.length > 0)
    throw new UserError(`the cloud has no ${missing.join(" and no ")}`, {
      remedy: `SERVICES="${there.join(" ")}", or some of them`,
    });
  return asked.length > 0 ? asked : there;
}
