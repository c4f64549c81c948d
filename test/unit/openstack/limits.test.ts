import assert from "node:assert/strict";
import { test } from "node:test";
import { registrationFile } from "../../../components/service/registration";
import { serviceValues } from "../../../components/service/service-values";
import { around, description } from "./around";

const service = description({ limits: true });
const { workloads, jobs, files, egress } = serviceValues(service, around());

test("the service's user reads the limits of all projects, which only the system shows", () => {
  const [group] = /^\[oslo_limit\]\n[^[]*/m.exec(files["nova.conf"]!)!;
  assert.deepEqual(group.trim().split("\n"), [
    "[oslo_limit]",
    "auth_type = password",
    "auth_url = http://keystone-api.openstack.svc:5000/v3",
    "username = nova",
    "user_domain_name = service",
    "system_scope = all",
    "region_name = RegionOne",
    "valid_interfaces = internal",
  ]);
  const [user] = JSON.parse(registrationFile(service, around())).users;
  assert.deepEqual(user.system_roles, ["reader"]);
});

test("password and endpoint come from Secrets; Jobs that run before there is an endpoint do without it", () => {
  const named = (env: { name: string }[] | undefined, name: string) => env!.find((one) => one.name === name);
  const password = "OS_OSLO_LIMIT__PASSWORD";
  const endpoint = "OS_OSLO_LIMIT__ENDPOINT_ID";
  assert.deepEqual(named(workloads.api!.env, password), {
    name: password,
    secret: "nova-keystone",
    key: "password",
  });
  assert.deepEqual(named(workloads.api!.env, endpoint), {
    name: endpoint,
    secret: "nova-limits",
    key: "endpoint_id",
  });
  assert.equal(named(jobs!["db-sync"]!.env, endpoint), undefined);
});

test("the Job that registers the service fills that Secret, and touches no other", () => {
  const { services } = JSON.parse(registrationFile(service, around()));
  assert.equal(services[0].limits, "nova-limits");
  assert.deepEqual(jobs!.register!.rules, [
    { apiGroups: [""], resources: ["secrets"], resourceNames: ["nova-limits"], verbs: ["get", "patch"] },
  ]);
});

test("Keystone is reached at its public URL, where older releases look for limits", () => {
  assert.deepEqual(egress!.at(-1), { port: 443 });
});

test("the program for that comes with the Job", () => {
  const { files: programs } = jobs!.register!.volumes!.programs!;
  assert.deepEqual(programs, [
    "register.py",
    "administrator.py",
    "identity.py",
    "limits.py",
    "keys.py",
    "kubernetes_api.py",
    "registration.json",
  ]);
});

test("a service that asks for no limits has none of this", () => {
  const without = serviceValues(description(), around());
  assert.doesNotMatch(without.files["nova.conf"]! + without.files["registration.json"]!, /limit|system/);
  assert.doesNotMatch(JSON.stringify([without.workloads, without.egress]), /LIMIT|443/);
  assert.equal(without.jobs!.register!.rules, undefined);
});
