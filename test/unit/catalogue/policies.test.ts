import assert from "node:assert/strict";
import { test } from "node:test";
import { errorsOf, findingText } from "../../../releases/catalogue/check";
import { checkPolicies, type PolicySubject } from "../../../releases/catalogue/check-policies";
import type { PolicyCatalogue } from "../../../releases/catalogue/model";
import { parsePolicy } from "../../../releases/catalogue/policy-language";

const known: PolicyCatalogue = {
  nova: {
    releases: ["2024.1", "2024.2", "2025.1"],
    rules: {
      admin_api: { default: "is_admin:True", deprecated: "21.0.0" },
      context_is_admin: { default: "role:admin" },
      "flavor:create": { default: "rule:context_is_admin", scopes: ["project"], formerly: "flavor:manage" },
      "flavor:delete": { default: "rule:context_is_admin", scopes: ["project"], formerly: "flavor:manage" },
      "server:manager": { releases: "2025.1", default: "role:manager" },
      "server:old": { releases: "2024.1", default: "" },
    },
  },
  neutron: { releases: ["2024.1"], rules: { get_port: { default: "" } } },
};

const said = (policies: Record<string, string>, over: Partial<PolicySubject> = {}) =>
  checkPolicies({ service: "nova", release: "2024.1", policies, ...over }, known).map(
    (finding) => `${finding.severity}: ${findingText(finding)}`,
  );

/** What parse_rule of oslo.policy 4.3.0 and 5.0.0 makes a check of, and what it logs as not understood. */
const right = [
  "",
  "!",
  "@",
  "role:admin",
  "not role:admin",
  "NOT not (role:a) AND role:b",
  "role:a or role:b and not role:c or (role:d and (role:e or role:f))",
  "((role:admin))",
  "'Member':%(role.name)s or rule:compute:get_all",
  "project_id:%(project_id)s",
];
const wrong: [string, RegExp][] = [
  ["admin", /"admin" is not a valid check such as role:admin/],
  [" ", /missing at its end/],
  ["role:admin or", /missing at its end/],
  ["role: admin", /"role:" is not a valid check/],
  ["role:admin role:member", /"and" or "or" is missing before "role:member"/],
  ["role:admin && role:member", /missing before "&&"/],
  ["and role:admin", /a check is missing before "and"/],
  ["role:a or ()", /a check is missing before "\)"/],
  ["(role:admin", /a "\(" has no matching "\)"/],
  ["role:admin)", /a "\)" has no matching "\("/],
  ["'role:admin'", /is not a valid check/],
  // Python would fail at each request, and the service answer 500.
  ["project_id:%(project_id)", /a "%" that does not begin a name such as %\(project_id\)s/],
];

test("A policy is taken apart as oslo.policy does it", () => {
  for (const text of right) assert.equal(parsePolicy(text).wrong, undefined, text);
  for (const [text, expected] of wrong) assert.match(parsePolicy(text).wrong ?? "understood", expected, text);
});

test("Policies that the release knows are right, and so are names that others refer to", () => {
  assert.deepEqual(said({}), []);
  assert.deepEqual(said({ "flavor:create": "role:flavor_admin and project_id:%(project_id)s" }), []);
  assert.deepEqual(said({ "flavor:create": "rule:mine", mine: "role:a or rule:context_is_admin" }), []);
});

test("What nobody could fulfil, and names that do not exist, are errors, all at once", () => {
  assert.deepEqual(
    said({
      "flavor:create": "role:admin or",
      "flavor:creat": "role:admin",
      "flavor:delete": "rule:context_is_admn",
      "server:manager": "",
      "server:old": "",
    }),
    [
      'error: policy.yaml flavor:create = "role:admin or": a check is missing at its end; nova would deny every request',
      'error: policy.yaml flavor:creat: is not a rule of nova 2024.1, and no other rule refers to it, did you mean "flavor:create" or "flavor:delete"?',
      'error: policy.yaml flavor:delete = "rule:context_is_admn": refers to "context_is_admn", which is neither a rule of nova 2024.1 nor among these policies, did you mean "context_is_admin"?',
      "error: policy.yaml server:manager: exists since 2025.1, but nova runs 2024.1",
    ],
  );
});

test("A deprecated name is a warning that says today's, unless it has no effect", () => {
  const old = { "flavor:manage": "role:a" };
  assert.deepEqual(said(old), [
    "warning: policy.yaml flavor:manage: is a deprecated name of flavor:create, flavor:delete",
  ]);
  assert.match(said({ ...old, "flavor:create": "" })[0]!, /^warning/);
  assert.match(said({ ...old, "flavor:create": "", "flavor:delete": "" })[0]!, /^error: .* has no effect/);
  assert.match(
    said({ "flavor:create": "rule:flavor:manage" })[0]!,
    /^error: .* a deprecated name of flavor:create/,
  );
  assert.match(said({ admin_api: "" })[0]!, /^warning: .* deprecated for removal since 21.0.0/);
});

test("Rules that lead back to themselves are refused, also by way of the service's own", () => {
  assert.match(
    said({ "flavor:create": "rule:flavor:create" })[0]!,
    /refers to itself: flavor:create -> flavor:create/,
  );
  assert.match(
    said({ context_is_admin: "role:admin or rule:flavor:create" })[0]!,
    /refers to itself: context_is_admin -> flavor:create -> context_is_admin/,
  );
});

test("A rule for tokens of projects says so where the system's scope is asked for", () => {
  const [scope] = said({ "flavor:create": "role:admin and system_scope:all" });
  assert.match(scope!, /^warning: .* applies to project tokens, which have no system_scope/);
  assert.deepEqual(said({ context_is_admin: "role:admin and system_scope:all" }), []);
});

test("Neutron has a rule for each attribute that it shows, and checks that must have a form", () => {
  const ofPorts = (name: string, text = "role:admin") => said({ [name]: text }, { service: "neutron" });
  assert.deepEqual(ofPorts("get_port:device_id"), []);
  assert.match(ofPorts("get_prt:device_id")[0]!, /is not a rule/);
  assert.deepEqual(ofPorts("get_port", "field:networks:shared=True or tenant_id:%(tenant_id)s"), []);
  assert.match(
    ofPorts("get_port", "field:shared")[0]!,
    /does not start unless .* has the form field:networks:shared=True/,
  );
});

test("The rules of a release that is not known are not checked, but their language is", () => {
  const later = said({ "flavor:creat": "admin" }, { release: "2030.1" });
  assert.match(later[0]!, /^error: .*"admin" is not a valid check/);
  assert.match(later[1]!, /^warning: .*the policies of nova 2030.1 are unknown and were not checked/);
  assert.equal(later.length, 2);
});

test("A service without policies takes none, and no other file is read beside them", () => {
  assert.match(said({ a: "" }, { service: "horizon" })[0]!, /horizon has no policies of its own/);
  const beside = (policy_file: string) =>
    said({ "flavor:create": "" }, { config: { "nova.conf": { oslo_policy: { policy_file } } } });
  assert.match(beside("mine.yaml")[0]!, /\[oslo_policy\] policy_file; remove one of them/);
  assert.deepEqual(beside("/etc/nova/policy.yaml"), []);
});

test("The catalogue knows the rules of all services that have some, in the releases of the version table", () => {
  const create = { "os_compute_api:os-flavor-manage:create": "role:flavor_admin" };
  assert.deepEqual(checkPolicies({ service: "nova", release: "2024.1", policies: create }), []);
  for (const service of ["barbican", "cinder", "glance", "heat", "keystone", "neutron", "nova", "placement"])
    for (const release of ["2024.1", "2025.1"]) {
      const findings = checkPolicies({ service, release, policies: { nonsense: "" } });
      assert.match(findings[0]!.message, /is not a rule of/, `${service} ${release}`);
      assert.equal(errorsOf(findings).length, 1);
    }
});
