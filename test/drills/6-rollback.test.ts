import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { after, test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { buildImages } from "../../images";
import { attempt } from "../../lib/run";
import { pushImages } from "../../local/node/registry";
import { eventually, kubectl, kubectlJson, namespace, openstack, up } from "../support/cloud";
import { boot, configure, genestack, skipCheckpoints } from "../support/operator";
import { copyStackFiles, stackFolder } from "../support/stack-copy";

after(async () => {
  copyStackFiles();
  await attempt("openstack", ["server", "delete", "--wait", "rolled-back"]);
  await attempt("openstack", ["network", "delete", "before-upgrade"]);
  skipCheckpoints();
  await up();
});

/** The images of a Neutron component's objects, by their names. */
async function imagesOf(kind: string, component: string): Promise<[name: string, image: string][]> {
  const selector = `app.kubernetes.io/name=neutron,app.kubernetes.io/component=${component}`;
  const { items } = await kubectlJson<{ items: any[] }>("get", kind, "-n", namespace, "-l", selector);
  return items.map(({ metadata, spec }) => [metadata.name, spec.template.spec.containers[0].image]);
}

/** Upgrades Neutron, and stops its migration and Pulumi once the first schema change has begun. */
async function killUpgrade(): Promise<void> {
  configure({ neutron: { release: "2025.1" } });
  const args = ["up", "--stack", "aio", "--yes", "--skip-preview"];
  const update = spawn("pulumi", args, { cwd: stackFolder, stdio: "ignore" });
  const ended = once(update, "exit");
  const job = await eventually("the migration", 600, async () => {
    const jobs = await imagesOf("jobs", "db-sync");
    return jobs.find(([, image]) => image.endsWith(":2025.1"))?.[0];
  });
  const atJob = ["-n", namespace, `job/${job}`];
  await eventually("a schema change", 200, async () =>
    /Running upgrade \w+ ->/.test(await kubectl("logs", ...atJob)),
  );
  await kubectl("patch", ...atJob, '--patch={"spec":{"suspend":true}}');
  // The first signal would wait for the Job.
  update.kill("SIGINT");
  await sleep(1000);
  update.kill("SIGINT");
  assert.notEqual((await ended)[0], 0);
}

test("One rollback takes back a Neutron upgrade that was killed during its migration", async (context) => {
  await pushImages(await buildImages(["genestack.local/openstack:2025.1"]));
  const { id } = await openstack("network", "create", "before-upgrade");
  await openstack("subnet", "create", "--network", id, "--subnet-range", "192.0.2.0/24", "before-upgrade");
  const [last] = JSON.parse(await genestack("history", "--stack", "aio", "--json", "--last", "1"));
  await killUpgrade();

  const start = Date.now();
  const output = await genestack("rollback", `${last.number}`, "--stack", "aio", "--yes");
  context.diagnostic(`rolled back in ${Math.round((Date.now() - start) / 1000)} s`);

  assert.match(output, /release of neutron: 2025\.1 -> 2024\.1\n.*data of \S+ .*before an update/s);
  const [api] = await imagesOf("deployments", "api");
  assert.match(api![1], /:2024\.1$/);
  // Nova waits for OVN to bind the port.
  assert.equal((await boot("rolled-back", id)).status, "ACTIVE");
});
