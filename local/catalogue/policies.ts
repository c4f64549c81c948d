import { join } from "node:path";
import { run } from "../../lib/run";
import type { PolicyCatalogue, Rule } from "../../releases/catalogue/model";
import { versions } from "../../releases/versions";
import { variants } from "./merge";

/** A service's rules as policies.py lists them. */
export interface ServiceRules {
  service: string;
  rules: (Rule & { name: string })[];
}

/** The rules of all services whose packages the environment of a Python has. */
export async function listPolicies(python: string): Promise<ServiceRules[]> {
  const env = { PYTHONWARNINGS: "ignore" };
  const output = await run(python, [join(__dirname, "policies.py"), ...Object.keys(versions)], { env });
  return output
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line));
}

/** data/policies.json, from what the packages of each release say. Releases in order. */
export function mergePolicies(extracts: Map<string, ServiceRules[]>): PolicyCatalogue {
  const services = new Set([...extracts.values()].flat().map(({ service }) => service));
  return Object.fromEntries(
    [...services].sort().map((service) => [service, mergeService(service, extracts)]),
  );
}

function mergeService(service: string, extracts: Map<string, ServiceRules[]>): PolicyCatalogue[string] {
  const found = new Map<string, Map<string, Rule>>();
  const releases: string[] = [];
  for (const [release, all] of extracts) {
    const own = all.find((one) => one.service === service);
    if (!own) continue;
    releases.push(release);
    for (const { name, ...rule } of own.rules)
      found.set(name, (found.get(name) ?? new Map<string, Rule>()).set(release, rule));
  }
  const names = [...found.keys()].sort();
  return {
    releases,
    rules: Object.fromEntries(names.map((name) => [name, variants(found.get(name)!, releases)])),
  };
}
