// @timeout 5400
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { run } from "../../lib/run";
import { eventually, kubectl, mariadb, namespace, openstack, secret, up } from "../support/cloud";
import { as, createMember, deleteMember, type Member } from "../support/member";
import { addServices } from "../support/services";
import { answerFrom, answering, balance, createWebServers, deleteWebServers } from "../support/web-servers";

/* A load balancer that is a server, in a cloud whose settings say no more than that it may have such. */

let member: Member;
let address: string;

before(async () => {
  await addServices(["octavia"], { "genestack:octavia": { amphora: {} } });
  member = await createMember("balanced");
  await createWebServers(member);
});
after(async () => {
  await deleteWebServers(member);
  await deleteMember(member);
  await up();
});

const amphorae = () => openstack<{ id: string; lb_network_ip: string }[]>("loadbalancer", "amphora", "list");
const balancer = () => as(member, "loadbalancer", "show", "web");

test("A load balancer is finished although its controller is killed meanwhile", async () => {
  await as(
    member,
    "loadbalancer",
    "create",
    "--provider",
    "amphora",
    "--name",
    "web",
    "--vip-subnet-id",
    "sub",
  );
  await eventually("its server", 300, async () => (await amphorae())[0]?.lb_network_ip);
  assert.equal((await balancer()).provisioning_status, "PENDING_CREATE");
  await kubectl("delete", "pod", "-n", namespace, "octavia-controller-0", "--grace-period=1");
  await eventually("an end", 900, async () => (await balancer()).provisioning_status !== "PENDING_CREATE");
  assert.equal((await balancer()).provisioning_status, "ACTIVE");
});

test("Its members answer in turn", async () => {
  address = await balance(member, "HTTP", "ROUND_ROBIN", [
    "--http-version",
    "1.1",
    "--domain-name",
    "example.org",
  ]);
  await answerFrom(address, 180, "one", "two");
  assert.match((await answering(address, 6)).join(""), /^((onetwo){3}|(twoone){3})$/);
});

test("One answers when the other is gone, and the heartbeat tells of it", async () => {
  await run("openstack", ["server", "stop", "one"], { env: member.env });
  await answerFrom(address, 120, "two");
  await eventually("it is degraded", 60, async () => (await balancer()).operating_status === "DEGRADED");
});

test("A certificate that is about to end is renewed", async () => {
  const [amphora] = await amphorae();
  const { password } = await secret("octavia-database");
  const { code, stderr } = await mariadb(
    "octavia",
    password!,
    "UPDATE octavia.amphora SET cert_expiration = NOW()",
  );
  assert.equal(code, 0, stderr);
  // It looks when it starts, and then every hour.
  await kubectl("rollout", "restart", "-n", namespace, "deployment/octavia-housekeeping");
  await eventually("a new one", 180, async () => {
    const { cert_expiration, cert_busy } = await openstack("loadbalancer", "amphora", "show", amphora!.id);
    return !cert_busy && Date.parse(cert_expiration) > Date.now() + 20 * 86_400_000;
  });
  await run("openstack", ["loadbalancer", "listener", "set", "--connection-limit", "100", "--wait", "web"], {
    env: member.env,
  });
});

test("It is deleted without a trace", async () => {
  await run("openstack", ["loadbalancer", "delete", "--cascade", "--wait", "web"], { env: member.env });
  await eventually("no server and no port", 120, async () => {
    const left = [
      ...(await openstack("server", "list", "--all-projects")),
      ...(await openstack("port", "list")),
    ];
    return !left.some(({ Name }) => /^(amphora|octavia-lb)-/.test(Name));
  });
});
