import { readFileSync } from "node:fs";
import { join } from "node:path";
import { includesRelease } from "./catalogue";
import type { PolicyCatalogue, Rule } from "./model";

/** Name of a rule -> who may do it, in the language of oslo.policy. */
export type Policies = Record<string, string>;

/** The file that services read policies from, beside their configuration. */
export const policyFile = "policy.yaml";

/** Whether a file would be one of policies, and none of options; older ones are in JSON. */
export const isPolicyFile = (name: string) => /^policy\.(json|ya?ml)$/.test(name);

let content: PolicyCatalogue | undefined;

/** What is known of the rules of all services; read when it is first asked for. */
export function policyCatalogue(): PolicyCatalogue {
  content ??= JSON.parse(readFileSync(join(__dirname, "data", "policies.json"), "utf8")) as PolicyCatalogue;
  return content;
}

/** The rules that a service has in a release, by their names. */
export function rulesIn({ rules }: PolicyCatalogue[string], release: string): Map<string, Rule> {
  const found = new Map<string, Rule>();
  for (const [name, known] of Object.entries(rules)) {
    const rule = [known].flat().find(({ releases }) => includesRelease(releases, release));
    if (rule) found.set(name, rule);
  }
  return found;
}

/** Gives each of the rules the same check. */
export const withCheck = (check: string, rules: string[]): Policies =>
  Object.fromEntries(rules.map((rule) => [rule, check]));
