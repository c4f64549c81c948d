// @needs empty-cluster
// @timeout 10800
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import type { Api } from "../support/api";
import { startBaseWithCeph } from "../support/base-with-ceph";
import { eventually, kubectl, kubectlJson, mariadb, namespace, secret } from "../support/cloud";
import { cloudFaults } from "../support/cloud-faults";
import { lowIdleLoad, slowProbes } from "../support/low-idle-load";
import { monitoring, query, type Receiver, startReceiver, untilSilent, urlsOf } from "../support/monitoring";

/* Monitoring of `base`. 8-alerts.test.ts has the faults of pods, MariaDB and RabbitMQ. */

let api: Api;
let receiver: Receiver;

before(async () => {
  api = await startBaseWithCeph({
    ...lowIdleLoad,
    ...monitoring,
    "genestack:cinder": { patches: slowProbes },
    "genestack:logFormat": "json",
  });
  receiver = await startReceiver();
  await untilSilent();
});

after(() => receiver?.stop());

// In two groups: ten faults at once saturate two cores.
const faults = Object.entries(cloudFaults);
for (const group of [faults.slice(0, 5), faults.slice(5)])
  test(`${group.map(([alert]) => alert).join(", ")}: each is delivered within three minutes, and ends with its fault`, async () => {
    const repairs: (() => unknown)[] = [];
    const results = await Promise.allSettled(
      group.map(([alert, fault]) =>
        receiver.expect([alert], async () => repairs.push(await fault(api)), 180),
      ),
    );
    const { services } = await api("compute", "GET /os-services?binary=nova-compute");
    const reported = await query('max by (host) (openstack_service_up{binary="nova-compute"}) == 0');
    for (const repair of repairs) await repair();
    assert.deepEqual(
      results.filter(({ status }) => status === "rejected"),
      [],
    );
    assert.deepEqual(
      reported.map(({ metric }) => metric.host),
      services.filter(({ state }: any) => state === "down").map(({ host }: any) => host),
    );
    await untilSilent();
  });

test("The exporters' account can read only its columns, and write nothing", async () => {
  const { password } = await secret("monitoring-database");
  assert.equal((await mariadb("monitoring", password!, "SELECT vm_state FROM nova.instances")).code, 0);
  for (const statement of [
    "SELECT user_data FROM nova.instances",
    "SELECT COUNT(*) FROM keystone.password",
    "UPDATE nova.services SET disabled = 0",
  ])
    assert.match((await mariadb("monitoring", password!, statement)).stderr, /command denied/);
});

test("Every panel for Grafana has data, and Prometheus serves its own web UI", async () => {
  const { items } = await kubectlJson("get", "configmaps", "-A", "-l", "grafana_dashboard=1");
  assert.equal(items.length, 7);
  for (const { data } of items)
    for (const { title, targets } of JSON.parse(Object.values<string>(data)[0]!).panels)
      assert.notDeepEqual(await query(targets[0].expr.replaceAll("$__rate_interval", "5m")), [], title);
  assert.equal((await query('up{job="volumes"} == 1')).length, 3);
  const [url] = await urlsOf("prometheus");
  assert.match(await (await fetch(`${url}/query`)).text(), /<div id="root">/);
});

test("Logs are JSON with request IDs, and hold no token or password", async () => {
  for (const service of ["nova", "cinder", "neutron", "placement"]) {
    const logs = await kubectl(
      "logs",
      "-n",
      namespace,
      "-l",
      `app.kubernetes.io/name=${service}`,
      "--tail=2000",
      // A CronJob's pod may be starting.
      "--ignore-errors",
    );
    const records = logs.match(/^\{"message".*/gm)!.map((line) => JSON.parse(line));
    assert.ok(
      records.some(({ context }) => /^req-/.test(context.request_id)),
      service,
    );
    const secrets = await Promise.all(["keystone", "database"].map((kind) => secret(`${service}-${kind}`)));
    for (const text of ["gAAAAA", ...secrets.map(({ password }) => password!)])
      assert.ok(!logs.includes(text), service);
  }
});

test("Only the heartbeat fires in 30 quiet minutes", async () => {
  await eventually("Watchdog", 180, async () => receiver.delivered.some(({ name }) => name === "Watchdog"));
  await sleep(30 * 60_000);
  const fired = await query('count_over_time(ALERTS{alertstate="firing"}[30m])');
  assert.deepEqual(
    fired.map(({ metric }) => metric.alertname),
    ["Watchdog"],
  );
});
