import assert from "node:assert/strict";
import { test } from "node:test";
import { designate } from "../../../components/openstack/designate";
import { serviceValues } from "../../../components/service/service-values";
import { around } from "./around";

const surroundings = around({ publicUrl: "https://dns.cloud.example.org" });
const args = {
  ...{ namespace: "openstack", publicUrl: surroundings.publicUrl, replicas: surroundings.replicas },
  ...{ database: surroundings.database!, bindImage: "bind:9.20" },
  nameServers: ["ns1.example.org", "ns2.example.org."] as [string, string],
};
const values = serviceValues(designate(args), surroundings);
const { workloads, files, jobs } = values;

test("Each name server is told of changes at an address of its own, and keeps its zones", () => {
  const pool = JSON.parse(files["pool.json"]!);
  const hosts = ["designate-nameserver-0.openstack.svc", "designate-nameserver-1.openstack.svc"];
  assert.deepEqual(
    pool.nameservers.map(({ host }: { host: string }) => host),
    hosts,
  );
  assert.deepEqual(
    pool.targets.map(({ options }: { options: { host: string } }) => options.host),
    hosts,
  );
  const { replicas, ownAddresses, volumes, image } = workloads.nameserver!;
  assert.deepEqual([replicas, ownAddresses, image], [2, true, "bind:9.20"]);
  assert.ok(volumes!.zones!.perPod);
});

test("Zones name the servers as the world finds them", () => {
  const { ns_records } = JSON.parse(files["pool.json"]!);
  assert.deepEqual(ns_records, [
    { hostname: "ns1.example.org.", priority: 1 },
    { hostname: "ns2.example.org.", priority: 2 },
  ]);
});

test("A name server has no account of Designate's, and nobody else fetches zones", () => {
  assert.deepEqual(workloads.nameserver!.env, []);
  assert.deepEqual(workloads.mdns!.clients, ["designate"]);
});

test("Who tells the name servers starts again with other ones; the API does not", () => {
  const filesOf = (name: string) => workloads[name]!.volumes!.config?.files;
  assert.deepEqual(filesOf("worker"), ["designate.conf", "pool.json"]);
  assert.deepEqual(filesOf("api"), ["designate.conf"]);
  assert.ok(jobs!["db-sync"]!.command.includes("/etc/designate/pool.json"));
});

test("What is due is done once", () => {
  assert.equal(workloads.producer!.replicas, 1);
  assert.equal(workloads.central!.replicas, 2);
});
