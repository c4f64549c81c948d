import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { alerts } from "../../components/monitoring/alerts";
import { dashboards } from "../../components/monitoring/dashboards";
import { pidOf } from "../../local/node/process";
import { inNewPage, openBrowser, screenshot } from "../support/browser";
import { endpoints, eventually, kubectl, namespace, sql, up } from "../support/cloud";
import { cloudFaults } from "../support/cloud-faults";
import { authorized, call } from "../support/ha/api-clients";
import { type Loop, loop } from "../support/ha/loop";
import { monitoring, query, type Receiver, startReceiver, untilSilent, urlsOf } from "../support/monitoring";
import { addServices } from "../support/services";

/* Each alert is delivered within two minutes of its fault, and ends with it. */

let receiver: Receiver;
let client: Loop;

before(async () => {
  await addServices([], monitoring);
  const [{ barbican }, headers] = [await endpoints(), await authorized()];
  client = loop("secrets", 2000, () => call(`${barbican}/v1/secrets`, { headers }));
  receiver = await startReceiver();
  // A retained volume has the last samples of earlier exporters, which hide a fault for five minutes.
  await eventually(
    "all samples are recent",
    330,
    async () => (await query("time() - min(timestamp(up)) < 60")).length,
  );
  // The Probes are created after Prometheus, which can take minutes to load them.
  await eventually("Prometheus runs the probes", 300, async () => {
    const jobs = await query('count by (job) (up{job=~"api|database|ovn"})');
    return jobs.length === 3;
  });
  // What is new may take its time.
  await eventually(
    "Heat's pod is ten minutes old",
    660,
    async () => (await query('time() - max(kube_pod_created{pod=~"heat-api-.*"}) > 600')).length,
  );
});

after(async () => {
  await client?.stop();
  await receiver?.stop();
  await up();
});

const inCloud = (...args: string[]) => kubectl("-n", namespace, ...args);

interface Fault {
  alerts: string[];
  act: () => unknown;
  mend: () => unknown;
}

/** Pods that end and cannot start again. */
function brokenPods(name: string, component: string | undefined, ...alerts: string[]): Fault {
  const pods = [
    "pods",
    "-l",
    `app.kubernetes.io/name=${name}${component ? `,app.kubernetes.io/component=${component}` : ""}`,
  ];
  return {
    alerts,
    act: async () => {
      const container = await inCloud("get", ...pods, "-o=jsonpath={.items[0].spec.containers[0].name}");
      await inCloud("set", "image", ...pods, `${container}=genestack.local/missing:1`);
    },
    mend: () => inCloud("delete", ...pods, "--grace-period=5"),
  };
}

const diskLimit = (size: string) =>
  inCloud("exec", "queue-server-0", "--", "rabbitmqctl", "set_disk_free_limit", size);
const suspend = (suspend: boolean) =>
  inCloud("patch", "cronjob", "backup-points", "-p", JSON.stringify({ spec: { suspend } }));

const northd = (command: string) =>
  inCloud("exec", "deployment/ovn-northd", "--", "ovs-appctl", "--target=/run/ovn/northd.ctl", command);

/** Faults of one round hide nothing of each other. */
const rounds: Record<string, Fault[]> = {
  "Parts of the cloud fail": [
    brokenPods("heat", "api", "ApiDown", "WorkloadDown", "PodNotReady"),
    {
      alerts: ["ApiErrors"],
      act: () => sql("RENAME TABLE barbican.secrets TO barbican.aside"),
      mend: () => sql("RENAME TABLE barbican.aside TO barbican.secrets"),
    },
    {
      alerts: ["DatabaseConnectionsHigh"],
      act: () =>
        sql(
          "SET GLOBAL max_connections = (SELECT COUNT(*) * 110 DIV 100 FROM information_schema.processlist)",
        ),
      mend: () => sql("SET GLOBAL max_connections = 600"),
    },
    { alerts: ["QueueBlocksPublishers"], act: () => diskLimit("100000GB"), mend: () => diskLimit("204MiB") },
    { alerts: ["OvnNorthdStalled"], act: () => northd("pause"), mend: () => northd("resume") },
    { alerts: ["RestorePointOverdue"], act: () => suspend(true), mend: () => suspend(false) },
    {
      alerts: ["CronJobFailed"],
      act: async () => {
        const program = ["--image=genestack.local/haproxy:3.0", "--restart=Never", "--", "false"];
        await inCloud("create", "cronjob", "failing", "--schedule=@yearly", ...program);
        const spec = { schedule: "* * * * *", jobTemplate: { spec: { backoffLimit: 0 } } };
        await inCloud("patch", "cronjob", "failing", "-p", JSON.stringify({ spec }));
      },
      mend: () => inCloud("delete", "cronjob", "failing"),
    },
  ],
  "Servers fail": [
    brokenPods("mariadb", undefined, "DatabaseServerDown"),
    brokenPods("queue", undefined, "QueueBrokerDown"),
    brokenPods("ovn", "nb", "OvnDatabaseDown"),
    brokenPods("exporters", "api", "ExporterDown"),
  ],
  "The node's kubelet hangs": [
    {
      alerts: ["NodeDown"],
      act: () => process.kill(pidOf("kubelet")!, "SIGSTOP"),
      mend: () => process.kill(pidOf("kubelet")!, "SIGCONT"),
    },
  ],
};

test("Every alert has a fault", () => {
  const drilled = Object.values(rounds)
    .flat()
    .flatMap(({ alerts }) => alerts);
  assert.deepEqual(
    [...drilled, ...Object.keys(cloudFaults), "Watchdog"].sort(),
    Object.keys(alerts(1)).sort(),
  );
});

for (const [title, faults] of Object.entries(rounds))
  test(title, async () => {
    await untilSilent();
    try {
      await Promise.all(faults.map(({ alerts, act }) => receiver.expect(alerts, act)));
    } finally {
      await Promise.all(faults.map(({ mend }) => mend()));
    }
    await untilSilent();
  });

test("Every graph of every dashboard is drawn in a browser", async (context) => {
  const browser = await openBrowser();
  context.after(() => browser.close());
  const [prometheus] = await urlsOf("prometheus");
  await inNewPage(browser, async (page) => {
    for (const [name, graphs] of Object.entries(dashboards)) {
      await page.goto(`${prometheus}/user/?dashboard=${name}`, { waitUntil: "networkidle0" });
      await screenshot(page, `monitoring-${name}`);
      assert.equal((await page.$$("canvas")).length, Object.keys(graphs).length, name);
    }
  });
});
