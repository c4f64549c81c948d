// @needs default-releases
// @spoils
import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import type { Consequences } from "../../cli/plan/consequences";
import { buildImages } from "../../images";
import { run } from "../../lib/run";
import { noteDuration } from "../../local/bench/limits";
import { pushImages } from "../../local/node/registry";
import { endpoints, eventually, kubectlJson, namespace, openstack, up } from "../support/cloud";
import { authorized, call, startApiClients } from "../support/ha/api-clients";
import { allPodsAreReady } from "../support/ha/cluster";
import { failures, longestGap, loop } from "../support/ha/loop";
import type { Overlay } from "../support/preview";
import { stackFolder } from "../support/stack-copy";

/* What `genestack plan` says of a change, against what pods do and clients see when it is applied. */

const folder = mkdtempSync(join(tmpdir(), "genestack-forecast-"));
const settings: Overlay = {};

before(async () => pushImages(await buildImages(["genestack.local/openstack:2025.1"])));
after(() => rmSync(folder, { recursive: true }));

async function forecast(): Promise<Consequences["restarts"]> {
  writeFileSync(join(folder, "Pulumi.aio.yaml"), JSON.stringify({ config: settings }));
  const plan = await run("genestack", ["plan", "--stack", "aio", "--json"], {
    cwd: stackFolder,
    env: { GENESTACK_OVERLAY: folder },
  });
  return JSON.parse(plan).restarts;
}

/** Revision of pods -> their service. */
async function revisions(): Promise<Map<string, string>> {
  const { items } = await kubectlJson<{ items: any[] }>("get", "pods", "-n", namespace, "-l", "!job-name");
  return new Map(
    items.map(({ metadata: { labels } }) => [
      labels["pod-template-hash"] ?? labels["controller-revision-hash"],
      labels["app.kubernetes.io/instance"] ?? labels["app.kubernetes.io/name"],
    ]),
  );
}

/** Heat's API asks its engine through the queue. */
async function startClients() {
  const [urls, headers, { id }] = await Promise.all([
    endpoints(),
    authorized(),
    openstack("project", "show", "admin"),
  ]);
  const stacks = loop("stack lists", 1000, () => call(`${urls.heat}/v1/${id}/stacks`, { headers }));
  return [...(await startApiClients(urls)), stacks];
}

const debug = (file: string) => ({ config: { [file]: { DEFAULT: { debug: true } } } });
const timeZone = { target: { kind: "MariaDB" }, patch: { spec: { env: [{ name: "TZ", value: "UTC" }] } } };

/** `affected`: the clients that depend on what restarts alone. */
const changes: [title: string, change: Overlay, affected?: RegExp][] = [
  [
    "An option and a number of pods",
    { "genestack:placement": debug("placement.conf"), "genestack:glance": { replicas: { min: 2, max: 3 } } },
  ],
  [
    "An upgrade of Keystone and Placement",
    { "genestack:keystone": { release: "2025.1" }, "genestack:placement": { release: "2025.1" } },
  ],
  ["An option of a program that runs once", { "genestack:heat": debug("heat.conf") }, /stack/],
  ["A patch of the database", { "genestack:database": { patches: [timeZone] } }, /./],
  ["More memory for the broker", { "genestack:queue": { memory: "1100Mi" } }, /stack/],
];

for (const [title, change, affected] of changes)
  test(title, async (context) => {
    Object.assign(settings, change);
    const restarts = await forecast();
    const seconds = Math.max(...restarts.map(({ seconds = 0 }) => seconds));
    assert.equal(seconds > 0, affected !== undefined);
    const old = await revisions();
    const restarted = async () =>
      [...(await revisions())].flatMap(([hash, service]) => (old.has(hash) ? [] : service));
    const clients = await startClients();
    context.after(() => Promise.all(clients.map(({ stop }) => stop())));
    const start = Date.now();

    await up(settings);
    await eventually(
      "pods are new and ready",
      290,
      async () => (await restarted()).length > 0 && allPodsAreReady(),
    );
    const end = Date.now();
    await eventually("all are answered", 120, async () =>
      clients.every(({ calls }) => calls.some(({ start, error }) => start > end && !error)),
    );

    console.log(
      `${title}: ${clients.map((one) => `${one.name} ${longestGap(one, start)} s, ${failures(one).length} failed`).join("; ")}`,
    );
    assert.deepEqual((await restarted()).sort(), restarts.map(({ service }) => service).sort());
    for (const client of clients) {
      const gap = longestGap(client, start);
      if (affected?.test(client.name)) {
        assert.ok(gap > 5, `${client.name}: ${gap} s`);
        noteDuration(`${title}: outage of ${client.name}`, gap, seconds);
      } else assert.deepEqual(failures(client), [], client.name);
    }
  });
