import { didYouMean } from "../../lib/nearest";
import { includesRelease } from "./catalogue";
import type { Files } from "./check";
import { type Finding, shown } from "./finding";
import type { PolicyCatalogue, Rule } from "./model";
import { type Policies, policyCatalogue, policyFile, rulesIn } from "./policies";
import { parsePolicy, type PolicyCheck } from "./policy-language";
import { existsWhen } from "./unknown";

/** Whose policies they are. */
export interface PolicySubject {
  service: string;
  release: string;
  policies: Policies;
  /** What the service is configured with. */
  config?: Files;
}

/** What is to be said of policies that a program or a stack file gives. */
export function checkPolicies(subject: PolicySubject, from: PolicyCatalogue = policyCatalogue()): Finding[] {
  const { service, release, policies } = subject;
  if (Object.keys(policies).length === 0) return [];
  const about = { severity: "error", service, file: policyFile } as const;
  const known = from[service];
  if (!known) return [{ ...about, message: `${service} has no policies of its own` }];
  const checks = new Map<string, PolicyCheck[]>();
  const findings: Partly[] = readsAnother(subject)
    ? [{ message: "replaces the file in [oslo_policy] policy_file; remove one of them" }]
    : [];
  for (const [name, text] of Object.entries(policies)) {
    const parsed = parsePolicy(text);
    checks.set(name, parsed.wrong === undefined ? parsed.checks : []);
    if (parsed.wrong !== undefined)
      findings.push({
        option: name,
        value: shown(text),
        message: `${parsed.wrong}; ${service} would deny every request`,
      });
  }
  if (known.releases.includes(release)) {
    const given: Given = { service, release, known, rules: rulesIn(known, release), checks };
    for (const [name, text] of Object.entries(policies))
      findings.push(
        ...aboutName(given, name),
        ...aboutChecks(given, name).map((found) => ({ value: shown(text), ...found })),
      );
  } else
    findings.push({
      severity: "warning",
      message: `the policies of ${service} ${release} are unknown and were not checked; known releases: ${known.releases.join(", ")}`,
    });
  return findings.map((found) => ({ ...about, ...found }));
}

type Partly = Pick<Finding, "message"> & Partial<Finding>;

/** Whether a service is told to read policies elsewhere. */
export function readsAnother({ service, config = {} }: Pick<PolicySubject, "service" | "config">): boolean {
  const usual: unknown[] = [undefined, policyFile, `/etc/${service}/${policyFile}`];
  return Object.values(config).some(
    ({ oslo_policy, DEFAULT }) => !usual.includes(oslo_policy?.policy_file ?? DEFAULT?.policy_file),
  );
}

/** Policies, taken apart, and what they are held against. */
interface Given {
  service: string;
  release: string;
  known: PolicyCatalogue[string];
  /** Those of the release. */
  rules: Map<string, Rule>;
  /** Name of a policy -> its checks. */
  checks: Map<string, PolicyCheck[]>;
}

/** Whether the service asks for a rule of that name, now and in future. */
function aboutName(given: Given, name: string): Partly[] {
  const { service, release, known, rules, checks } = given;
  const { deprecated } = rules.get(name) ?? {};
  if (deprecated) {
    const since = deprecated === true ? "" : ` since ${deprecated}`;
    const message = `is deprecated for removal${since}, and may already have no effect`;
    return [{ severity: "warning", option: name, message }];
  }
  const isAlias = [...checks.keys()].some(
    (other) => other !== name && references(checks.get(other)!).includes(name),
  );
  const successors = successorsOf(given, name);
  if (successors.length > 0 && !rules.has(name)) {
    const all = `${successors.slice(0, 3).join(", ")}${successors.length > 3 ? " and others" : ""}`;
    return !isAlias && successors.every((successor) => checks.has(successor))
      ? [
          {
            option: name,
            message: `has no effect: it is a deprecated name of ${all}, which has its own policy`,
          },
        ]
      : [{ severity: "warning", option: name, message: `is a deprecated name of ${all}` }];
  }
  if (rules.has(name) || isAlias || isAttribute(given, name)) return [];
  const having = known.releases.filter((one) =>
    [known.rules[name] ?? []].flat().some(({ releases }) => includesRelease(releases, one)),
  );
  const message =
    existsWhen({ service, releases: known.releases }, release, having) ??
    `is not a rule of ${service} ${release}, and no other rule refers to it${didYouMean(name, rules.keys())}`;
  return [{ option: name, message }];
}

/** Rules that had the name before. */
const successorsOf = ({ rules }: Given, name: string): string[] =>
  [...rules].filter(([, { formerly }]) => formerly === name).map(([successor]) => successor);

/** The other rules that checks refer to. */
const references = (checks: PolicyCheck[]): string[] =>
  checks.filter(({ kind }) => kind === "rule").map(({ match }) => match);

/** Neutron shows attributes to everybody, but for those with a rule: neutron/pecan_wsgi/hooks/policy_enforcement.py. */
const isAttribute = ({ service, rules }: Given, name: string): boolean =>
  service === "neutron" && /^get_[^:]+:./.test(name) && rules.has(name.split(":")[0]!);

/** What is wrong with a policy whose checks can be read. */
function aboutChecks(given: Given, name: string): Partly[] {
  const { service, rules, checks } = given;
  const own = checks.get(name)!;
  const findings: Partly[] = references(own)
    .filter((other) => !rules.has(other) && !checks.has(other))
    .map((other) => ({ option: name, message: explainReference(given, other) }));
  for (const { kind, match } of own) {
    const { form, example } = ownChecks[service]?.[kind] ?? {};
    if (form && !form.test(match))
      findings.push({
        option: name,
        message: `${service} does not start unless a "${kind}" check has the form ${example}`,
      });
  }
  const circle = circleOf(given, [name]);
  if (circle) findings.push({ option: name, message: `refers to itself: ${circle.join(" -> ")}` });
  const { scopes } = rules.get(name) ?? {};
  if (scopes && !scopes.includes("system") && own.some(({ kind }) => kind === "system_scope"))
    findings.push({
      severity: "warning",
      option: name,
      message: `applies to ${scopes.join(" or ")} tokens, which have no system_scope`,
    });
  return findings;
}

function explainReference(given: Given, name: string): string {
  const { service, release, rules, checks } = given;
  const [successor] = successorsOf(given, name);
  if (successor) return `refers to "${name}", a deprecated name of ${successor}`;
  const near = didYouMean(name, [...rules.keys(), ...checks.keys()]);
  return `refers to "${name}", which is neither a rule of ${service} ${release} nor among these policies${near}`;
}

/** Checks that fail already when the service reads them: neutron/policy.py, OwnerCheck and FieldCheck. */
const ownChecks: Record<string, Record<string, { form: RegExp; example: string }>> = {
  neutron: {
    tenant_id: { form: /^%\(.*\)s$/, example: "tenant_id:%(tenant_id)s" },
    field: { form: /^[^:]+:[^=]+=/, example: "field:networks:shared=True" },
  },
};

/** The way on which a rule leads back to itself, where it does: oslo.policy would follow it without end. */
function circleOf(given: Given, way: string[]): string[] | undefined {
  const last = way.at(-1)!;
  for (const next of references(given.checks.get(last) ?? defaultChecks(given.rules.get(last)))) {
    if (next === way[0]) return [...way, next];
    const found = way.includes(next) ? undefined : circleOf(given, [...way, next]);
    if (found) return found;
  }
  return undefined;
}

function defaultChecks(rule: Rule | undefined): PolicyCheck[] {
  const parsed = parsePolicy(rule?.default ?? "");
  return parsed.wrong === undefined ? parsed.checks : [];
}
