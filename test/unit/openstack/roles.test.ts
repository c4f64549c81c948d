import assert from "node:assert/strict";
import { before, test } from "node:test";
import { checkPolicies } from "../../../releases/catalogue/check-policies";
import type { Rule } from "../../../releases/catalogue/model";
import { policyCatalogue } from "../../../releases/catalogue/policies";
import { parsePolicy } from "../../../releases/catalogue/policy-language";
import { serviceNames } from "../../../settings/schema";
import { type Enforcer, mayPass, roles } from "../../support/policies";
import { type Deployed, deployedEnforcers, releases } from "./enforcers";

/* Evaluates every policy rule of every release, with the options and policies that the services are deployed with. */

const ownCredentials = "It concerns the user's own credentials, which grant no more than the user's roles.";
const onlyReads = "It only reads.";
const attribute = "Neutron checks it in addition to the rule of the operation, which needs member.";
const unused = "The service does not enforce it, and no rule refers to it.";

/** Service -> reason -> rules that a reader passes, and that are not documented as reads. */
const allowed: Record<string, Record<string, string[]>> = {
  barbican: { [unused]: ["secret_project_reader"] },
  blazar: { [unused]: ["admin_or_owner"] },
  cinder: {
    "Its POST is the action os-show_image_metadata, which only reads.": ["volume:get_volume_metadata"],
  },
  cloudkitty: {
    "It calculates a price and stores nothing.": ["rating:quote"],
    [onlyReads]: ["info:list_metrics_info", "info:list_services_info"],
    [unused]: ["admin_or_owner", "default"],
  },
  designate: {
    [onlyReads]: [
      "count_records",
      "count_recordset",
      "count_zones",
      "count_zones_pending_notify",
      "find_recordset",
      "get_recordsets",
      "get_zone_servers",
      "get_zone_transfer_request_detailed",
      "get_zones",
    ],
  },
  freezer: { [unused]: ["admin_or_owner"] },
  glance: { "The tasks API enforces tasks_api_access, which needs admin.": ["add_task", "modify_task"] },
  gnocchi: { "It is a POST with a query, and only reads.": ["search metric", "search resource"] },
  heat: {
    "The CloudFormation API documents no methods. This action only reads.": [
      "cloudformation:DescribeStackEvents",
      "cloudformation:DescribeStackResource",
      "cloudformation:DescribeStackResources",
      "cloudformation:DescribeStacks",
      "cloudformation:EstimateTemplateCost",
      "cloudformation:GetTemplate",
      "cloudformation:ListStackResources",
      "cloudformation:ListStacks",
      "cloudformation:ValidateTemplate",
    ],
    "It shows what a template would create, and stores nothing.": ["stacks:preview"],
  },
  ironic: {
    "The agent on a node calls it without a Keystone token, so roles do not apply.": [
      "baremetal:driver:ipa_continue_inspection",
      "baremetal:node:ipa_heartbeat",
    ],
    [unused]: ["is_allocation_owner", "is_node_lessee", "is_node_owner"],
  },
  keystone: {
    [ownCredentials]: [
      "identity:create_application_credential",
      "identity:create_credential",
      "identity:create_trust",
      "identity:delete_access_rule",
      "identity:delete_application_credential",
      "identity:delete_credential",
      "identity:delete_trust",
      "identity:ec2_create_credential",
      "identity:ec2_delete_credential",
      "identity:revoke_token",
      "identity:revoke_tokens_for_user",
      "identity:update_credential",
    ],
  },
  magnum: {
    [unused]: [
      "admin_or_owner",
      "admin_or_user",
      "admin_or_user_or_cluster_user",
      "project_reader_deny_cluster_user",
    ],
  },
  masakari: { [onlyReads]: ["os_masakari_api:versions:discoverable"], [unused]: ["admin_or_owner"] },
  neutron: {
    [attribute]: [
      "create_port:device_owner",
      "create_port:fixed_ips",
      "create_port:fixed_ips:subnet_id",
      "create_rbac_policy:target_project",
      "create_rbac_policy:target_tenant",
      "update_port:device_owner",
      "update_port:fixed_ips:subnet_id",
      "update_rbac_policy:target_project",
      "update_rbac_policy:target_tenant",
    ],
    "The first list of a project's security groups adds the default group, which every project has.": [
      "create_default_security_group",
    ],
    "It creates a network and a router before Neutron checks any rule, but only if an administrator has made an external network and a subnet pool the defaults.":
      ["get_auto_allocated_topology"],
    [onlyReads]: ["get_flavor_service_profile"],
    [unused]: ["rule_default_sg"],
  },
  nova: {
    "It decides whether a response shows a flavor's extra specs.": [
      "os_compute_api:os-flavor-extra-specs:index",
      "os_compute_api:servers:show:flavor-extra-specs",
    ],
  },
  zaqar: { [unused]: ["admin_or_owner"] },
};

const referencesOf = (check: string): string[] => {
  const parsed = parsePolicy(check);
  assert.equal(parsed.wrong, undefined, check);
  return parsed.checks!.filter(({ kind }) => kind === "rule").map(({ match }) => match);
};

/** Some rules that write are documented with GET, so the name counts too. */
const isRead = (name: string, methods: NonNullable<Rule["methods"]>): boolean =>
  methods.every((method) => ["GET", "HEAD"].includes(method)) &&
  !/(^|[:_ ])(create|update|delete|add|remove|set|post|put|auto_allocated)($|[:_ ])/.test(name);

/** Rules that may guard a write: all but the documented reads, and the aliases that other rules refer to. */
function possibleWrites({ rules }: Enforcer): string[] {
  const checks = [...rules.values()].flatMap((rule) => [rule.default, rule.legacy ?? ""]);
  const aliases = new Set(checks.flatMap(referencesOf));
  return [...rules]
    .filter(([name, { methods }]) => (methods ? !isRead(name, methods) : !aliases.has(name)))
    .map(([name]) => name);
}

const deployed: Deployed[] = [];

before(async () => {
  for (const release of releases) deployed.push(...(await deployedEnforcers(release)));
});

test("Only the services without an OpenStack API of their own have no rules in the catalogue", () => {
  const without = serviceNames.filter((service) => !(service in policyCatalogue()));
  assert.deepEqual(without.sort(), ["ceilometer", "horizon", "skyline"]);
});

for (const service of Object.keys(policyCatalogue())) {
  const enforcers = () => deployed.filter((one) => one.service === service);

  test(`${service}: a reader passes exactly the listed writes`, () => {
    const listed = Object.values(allowed[service] ?? {}).flat();
    const passed = new Set<string>();
    assert.deepEqual(
      enforcers().map(({ release }) => release),
      policyCatalogue()[service]!.releases,
    );
    for (const { release, ours } of enforcers()) {
      const writes = possibleWrites(ours).filter((name) => mayPass(ours, name, roles.reader));
      const unlisted = writes.filter((name) => !listed.includes(name));
      assert.deepEqual(unlisted, [], `A reader passes these in ${release}: ${unlisted.join(", ")}`);
      for (const name of writes) passed.add(name);
    }
    const stale = listed.filter((name) => !passed.has(name));
    assert.deepEqual(stale, [], `A reader passes these in no release: ${stale.join(", ")}`);
  });

  test(`${service}: members and administrators pass every rule that they pass upstream`, () => {
    for (const { release, ours, upstream } of enforcers())
      for (const role of ["member", "admin"] as const) {
        const lost = [...ours.rules.keys()].filter(
          (name) => mayPass(upstream, name, roles[role]) && !mayPass(ours, name, roles[role]),
        );
        assert.deepEqual(lost, [], `${role} loses these in ${release}: ${lost.join(", ")}`);
      }
  });

  test(`${service}: the built-in policies name only rules of the release`, () => {
    for (const { release, ours } of enforcers())
      assert.deepEqual(checkPolicies({ service, release, policies: ours.policies }), [], release);
  });
}
