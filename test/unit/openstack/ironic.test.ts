import assert from "node:assert/strict";
import { test } from "node:test";
import { ironic } from "../../../components/openstack/ironic";
import { nova } from "../../../components/openstack/nova";
import { serviceValues } from "../../../components/service/service-values";
import { around } from "./around";

const publicUrl = "https://baremetal.cloud.example.org";
const surroundings = around({ publicUrl });
const keystone = surroundings.keystone!;

test("Machines fetch their disks from the node of their conductor", () => {
  const { conductor } = serviceValues(ironic({ region: "RegionOne", publicUrl }), surroundings).workloads;
  const names = conductor!.env!.map(({ name }) => name);
  const url = conductor!.env!.find(({ name }) => name === "OS_DEPLOY__HTTP_URL");
  assert.deepEqual(url, { name: "OS_DEPLOY__HTTP_URL", value: "http://$(HOST_IP):8089" });
  // Kubernetes fills in only what stands before.
  assert.ok(names.indexOf("HOST_IP") < names.indexOf("OS_DEPLOY__HTTP_URL"));
  assert.ok(conductor!.beside!.files!.includes("--http-socket=0.0.0.0:8089"));
});

const novaWith = (bareMetal: boolean) =>
  serviceValues(
    nova({
      ...{ namespace: "openstack", region: "RegionOne", replicas: { min: 1, max: 1 }, keystone, bareMetal },
      ...{ compute: { driver: "libvirt", image: "image" }, neutron: { metadataSecret: "secret" } },
    }),
    { ...surroundings, release: "2024.1" },
  );

test("With Ironic, Nova has one program more, and the others stay as they are", () => {
  const [without, beside] = [novaWith(false), novaWith(true)];
  const { "compute-ironic": machines, ...others } = beside.workloads;
  assert.deepEqual(others, without.workloads);
  assert.equal(machines!.replicas, 1);
  assert.equal(beside.files["nova.conf"], without.files["nova.conf"]);
  assert.match(beside.files["nova-ironic.conf"]!, /compute_driver = ironic\.IronicDriver/);
});

test("The conductor gets the gateway's CA for the agent, unless the operator sets api_ca_file", () => {
  const args = { region: "RegionOne", publicUrl, gatewayCa: { secret: "tls" } };
  const { conductor } = serviceValues(ironic(args), surroundings).workloads;
  assert.deepEqual(conductor!.command.slice(1, 3), [
    "/programs/ironic-agent-ca.sh",
    "/etc/gateway-ca/ca.crt",
  ]);
  assert.deepEqual(conductor!.volumes!["gateway-ca"], {
    path: "/etc/gateway-ca",
    secret: "tls",
    keys: ["ca.crt"],
  });
  const config = { "ironic.conf": { agent: { api_ca_file: "/etc/own.crt" } } };
  const own = serviceValues(ironic({ ...args, config }), surroundings).workloads.conductor!;
  assert.deepEqual(own.command, ["/var/lib/openstack/bin/python", "/programs/ironic_conductor.py"]);
});
