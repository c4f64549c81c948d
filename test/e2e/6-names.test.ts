import assert from "node:assert/strict";
import { Resolver } from "node:dns/promises";
import { after, before, test } from "node:test";
import { buildImages } from "../../images";
import { run } from "../../lib/run";
import { pushImages } from "../../local/node/registry";
import { defaultServices } from "../../settings/schema";
import { eventually, kubectlJson, mariadb, namespace, openstack, pulumi, secret, up } from "../support/cloud";
import { project } from "../support/preview";

/* Designate, which a cloud has where its settings name it. */

const zone = "example.org.";
const resolver = new Resolver({ timeout: 1000, tries: 1 });

const settings = { "genestack:services": [...defaultServices, "designate"] };

before(async () => {
  await pushImages(await buildImages(["genestack.local/bind:9.20"]));
  await up(settings);
  const { status } = await kubectlJson("get", "service", "designate-nameserver-public", "-n", namespace);
  resolver.setServers([status.loadBalancer.ingress[0].ip]);
});
after(() => up());

/** Addresses that the name server has for a name; none where it does not know it. */
const addressesOf = (name: string): Promise<string[]> => resolver.resolve4(name).catch(() => []);

/** Whether it has the zone. */
const answersFor = (zone: string): Promise<boolean> =>
  resolver.resolveNs(zone).then(
    () => true,
    () => false,
  );

/** Waits until it has these addresses, as long as people would. */
const answers = (name: string, ...expected: string[]) =>
  eventually(`${name} is ${expected.join() || "unknown"}`, 10, async () => {
    const found = await addressesOf(name);
    return found.join() === expected.join();
  });

test("The name server answers for a zone and its records, until they are deleted", async () => {
  await openstack("zone", "create", "--email", "admin@example.org", zone);
  await openstack("recordset", "create", "--type", "A", "--record", "192.0.2.1", zone, "www");
  await answers("www.example.org", "192.0.2.1");
  const [server] = await resolver.resolveNs("example.org");
  assert.match(server!, /^ns\./);

  await openstack("recordset", "delete", zone, "www.example.org.");
  await answers("www.example.org");
});

test("Changes still reach the name server after the producer's tasks have failed", async () => {
  const { password } = await secret("database-root");
  // Longer than the interval of its tasks.
  const fault = "USE designate; RENAME TABLE zones TO aside; DO SLEEP(12); RENAME TABLE aside TO zones";
  assert.equal((await mariadb("root", password!, fault)).code, 0);
  await openstack("recordset", "create", "--type", "A", "--record", "192.0.2.9", zone, "later");
  await answers("later.example.org", "192.0.2.9");
});

test("A floating address gets its name, and loses it when it goes", async () => {
  const names = ["--dns-domain", zone, "--dns-name", "web"];
  const { id, floating_ip_address: address } = await openstack(
    ...["floating", "ip", "create", ...names, "external"],
  );
  await answers("web.example.org", address);
  await run("openstack", ["floating", "ip", "delete", id]);
  await answers("web.example.org");
  await openstack("zone", "delete", zone);
  await eventually("nobody answers for the zone", 10, async () => !(await answersFor("example.org")));
});

test("A zone of another pool is known to the servers of that pool alone, and the pool cannot be removed", async () => {
  await up({
    ...settings,
    "genestack:designate": { pools: { internal: { nameServers: ["ns.internal.example"] } } },
  });
  // The local cluster has one address for clients outside, which the default pool has.
  const { spec } = await kubectlJson("get", "service", "designate-pool-internal-public", "-n", namespace);
  const internal = new Resolver({ timeout: 1000, tries: 1 });
  internal.setServers([spec.clusterIP]);
  await openstack(
    "zone",
    "create",
    "inside.example.",
    "--email",
    "admin@example.org",
    "--attributes",
    "pool:internal",
  );
  const servers = await eventually("its answer", 10, () => internal.resolveNs("inside.example"));
  assert.deepEqual(servers, ["ns.internal.example"]);
  assert.equal(await answersFor("inside.example"), false);
  const { code, stdout } = await pulumi(["preview"], settings);
  assert.notEqual(code, 0);
  assert.match(stdout, /designate's pool internal, which still has zones \(1\)/);
  await openstack("zone", "delete", "inside.example.");
});

test("Its databases go back alone, and the name server with them", async () => {
  const own = "example.com.";
  await openstack("zone", "create", "--email", "admin@example.org", own);
  await openstack("recordset", "create", "--type", "A", "--record", "192.0.2.1", own, "www");
  await answers("www.example.com", "192.0.2.1");
  const [, point] = /^(\S+): /.exec(await run("genestack", ["backup"], { cwd: project, timeout: 300 }))!;
  await openstack("recordset", "set", "--record", "192.0.2.2", own, "www.example.com.");
  await openstack("zone", "create", "--email", "admin@example.org", "example.net.");
  await openstack("user", "create", "later");
  await answers("www.example.com", "192.0.2.2");
  await eventually("the second zone", 10, () => answersFor("example.net"));

  const restore = { point, at: "20261222T093000Z", services: ["designate"] };
  await up({ ...settings, "genestack:restore": restore });

  await answers("www.example.com", "192.0.2.1");
  assert.equal(await answersFor("example.net"), false);
  await openstack("user", "show", "later");
  await run("openstack", ["user", "delete", "later"]);
  await openstack("zone", "delete", own);
});
