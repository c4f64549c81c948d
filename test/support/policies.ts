import type { Rule } from "../../releases/catalogue/model";
import type { Policies } from "../../releases/catalogue/policies";
import { wordsOf } from "../../releases/catalogue/policy-language";

/* Evaluates policies as oslo.policy does. test/catalogue/policies.test.ts compares the two. */

/** What a service decides with. */
export interface Enforcer {
  /** The rules that its code registers. */
  rules: Map<string, Rule>;
  /** Its policy.yaml. */
  policies: Policies;
  /** `[oslo_policy] enforce_new_defaults`. */
  newDefaults: boolean;
  /** `[oslo_policy] enforce_scope`. */
  scope: boolean;
}

/** The roles in a token: Keystone adds those that an assigned role implies. */
export const roles = {
  reader: ["reader"],
  member: ["member", "reader"],
  admin: ["admin", "manager", "member", "reader"],
};

/** `and` is the minimum of these values, and `or` the maximum. */
const never = 0;
const dependsOnTarget = 0.5;
const always = 1;

/** Whether a project-scoped token with these roles passes the rule for at least some target. */
export function mayPass(enforcer: Enforcer, name: string, roles: string[]): boolean {
  const scopes = enforcer.rules.get(name)?.scopes;
  if (enforcer.scope && scopes && !scopes.includes("project")) return false;
  const passes = (rule: string): number =>
    evaluate(effectiveCheck(enforcer, rule), (kind, match) =>
      kind === "rule" ? passes(match) : checkToken(kind, match, roles),
    );
  return passes(name) !== never;
}

function effectiveCheck(enforcer: Enforcer, name: string): string {
  const { rules, policies, newDefaults } = enforcer;
  const rule = rules.get(name);
  const override = policies[name] ?? (rule?.formerly ? policies[rule.formerly] : undefined);
  if (override !== undefined) return override;
  if (!rule) return name === "default" ? "!" : effectiveCheck(enforcer, "default");
  if (newDefaults || rule.legacy === undefined) return rule.default;
  return `(${rule.default || "@"}) or (${rule.legacy || "@"})`;
}

/** What a project-scoped token has no value for. */
const domainAttributes = ["domain_id", "token.domain.id"];

function checkToken(kind: string, match: string, roles: string[]): number {
  if (kind === "role" && !match.includes("%")) return Number(roles.includes(match.toLowerCase()));
  if (kind === "is_admin") return Number(roles.includes("admin") === ["True", "1"].includes(match));
  if (kind === "is_admin_project") return Number(match === "True");
  if (domainAttributes.includes(kind)) return Number(match === "None");
  // Neutron's `field` checks read the target. Any other constant, as in system_scope:all, is not in such a token.
  return match.includes("%(") || kind === "field" ? dependsOnTarget : never;
}

/** `not` binds more tightly than `and`, and `and` more tightly than `or`. */
function evaluate(text: string, check: (kind: string, match: string) => number): number {
  const words = wordsOf(text);
  const take = (word: string): boolean => words[0]?.toLowerCase() === word && words.shift() !== undefined;
  function disjunction(): number {
    const value = conjunction();
    return take("or") ? Math.max(value, disjunction()) : value;
  }
  function conjunction(): number {
    const value = operand();
    return take("and") ? Math.min(value, conjunction()) : value;
  }
  function operand(): number {
    if (take("not")) return always - operand();
    if (take("@")) return always;
    if (take("!")) return never;
    if (take("(")) {
      const value = disjunction();
      take(")");
      return value;
    }
    const [kind, ...match] = words.shift()!.split(":");
    return check(kind!, match.join(":"));
  }
  return words.length === 0 ? always : disjunction();
}
