import assert from "node:assert/strict";
import { test } from "node:test";
import { octavia } from "../../../components/openstack/octavia";
import { amphoraSettings } from "../../../components/openstack/octavia/amphora-settings";
import { serviceValues } from "../../../components/service/service-values";
import { checkPolicies } from "../../../releases/catalogue/check-policies";
import { around } from "./around";

const surroundings = around({ publicUrl: "https://load-balancer.cloud.example.org" });
const args = {
  ...surroundings,
  ovn: { northbound: "ssl:ovn-nb-0.openstack.svc:6641", southbound: "ssl:ovn-sb-0.openstack.svc:6642" },
  database: surroundings.database!,
};
const description = octavia(args);
const { api, housekeeping } = serviceValues(description, surroundings).workloads;

test("The provider finds its agent in the same pod, and both find OVN", () => {
  assert.ok(api!.beside!["driver-agent"]!.includes("/var/lib/openstack/bin/octavia-driver-agent"));
  assert.equal(api!.volumes!.sockets!.path, "/var/run/octavia");
  assert.equal(api!.volumes!.ovn!.secret, "ovn-tls");
  const variables = Object.fromEntries(api!.env!.map((variable) => [variable.name, variable]));
  assert.deepEqual(variables.OS_OVN__OVN_NB_CONNECTION, {
    name: "OS_OVN__OVN_NB_CONNECTION",
    value: "ssl:ovn-nb-0.openstack.svc:6641",
  });
  assert.ok(api!.volumes!.programs!.files!.includes("ovn-addresses.sh"));
});

test("Only one tidies up, without the key to OVN", () => {
  assert.equal(housekeeping!.replicas, 1);
  assert.equal(housekeeping!.volumes!.ovn, undefined);
});

test("The release knows the rules by which projects have load balancers", () => {
  const { policies, name } = description;
  assert.deepEqual(checkPolicies({ service: name, release: "2024.1", policies, config: {} }), []);
  assert.ok(Object.keys(policies).length > 0);
});

test("Amphorae are told the address of each controller, which no amphora gets", () => {
  const amphora = {
    ...amphoraSettings.parse({ subnet: "10.9.0.0/23" }),
    image: "disk",
    valkeyImage: "valkey",
  };
  const { files } = serviceValues(octavia({ ...args, amphora }), surroundings);
  assert.match(files["octavia.conf"]!, /controller_ip_port_list = 10\.9\.0\.1:5555, ?10\.9\.0\.2:5555\n/);
  assert.match(files["octavia.conf"]!, /default_provider_driver = ovn/);
  const { controllers, pool } = JSON.parse(files["amphora.json"]!);
  assert.deepEqual(controllers, ["10.9.0.1", "10.9.0.2"]);
  assert.deepEqual(pool, { start: "10.9.0.64", end: "10.9.1.254" });
});
