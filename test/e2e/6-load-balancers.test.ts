import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { run } from "../../lib/run";
import { defaultServices } from "../../settings/schema";
import { up } from "../support/cloud";
import { as, createMember, deleteMember, type Member } from "../support/member";
import { configure, genestack, skipCheckpoints, takeBackup } from "../support/operator";
import { nbctl } from "../support/ovn";
import { copyStackFiles } from "../support/stack-copy";
import { answerFrom, balance, createWebServers, deleteWebServers } from "../support/web-servers";

/* Octavia, which a cloud has where its settings name it: load balancers of a plain member. */

let lena: Member;
let address: string;

skipCheckpoints();

before(async () => {
  configure({ services: [...defaultServices, "octavia"] });
  await up();
  lena = await createMember("lena");
  await createWebServers(lena);
});

after(async () => {
  copyStackFiles();
  await deleteWebServers(lena);
  await deleteMember(lena);
  await up();
});

test("A load balancer answers from both of its members", async () => {
  await as(lena, "loadbalancer", "create", "--wait", "--name", "web", "--vip-subnet-id", "sub");
  address = await balance(lena, "TCP", "SOURCE_IP_PORT");
  await answerFrom(address, 180, "one", "two");
});

test("It answers from one when the other is gone", async () => {
  await run("openstack", ["server", "stop", "one"], { env: lena.env });
  await answerFrom(address, 120, "two");
  await run("openstack", ["server", "start", "one"], { env: lena.env });
  await answerFrom(address, 180, "one", "two");
});

const deleteLoadBalancer = () =>
  run("openstack", ["loadbalancer", "delete", "--cascade", "--wait", "web"], { env: lena.env, timeout: 300 });

const namesInOvn = async () => (await nbctl("--bare", "--columns=name", "list", "Load_Balancer")).trim();

test("A restore brings it back, and deletes a newer load balancer from OVN", async () => {
  const { id } = await as(lena, "loadbalancer", "show", "web");
  const backup = await takeBackup();
  await deleteLoadBalancer();
  await as(lena, "loadbalancer", "create", "--wait", "--name", "newer", "--vip-subnet-id", "sub");

  await genestack("restore", backup, "--stack", "aio", "--yes");

  assert.equal(await namesInOvn(), id);
  await answerFrom(address, 180, "one", "two");
});

test("It is deleted without a trace", async () => {
  await deleteLoadBalancer();
  const ports = await as<{ Name: string }[]>(lena, "port", "list", "--network", "net");
  assert.deepEqual(
    ports.filter(({ Name }) => Name.startsWith("ovn-lb-")),
    [],
  );
  assert.equal(await namesInOvn(), "");
});
