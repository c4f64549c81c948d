import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import { monitoringNamespace } from "../../components/infrastructure/namespace";
import { network } from "../../local/node/node";
import { eventually, kubectl, kubectlJson } from "./cloud";

export const monitoring = { "genestack:monitoring": { enabled: true } };

/** URLs of the pods of Prometheus or of Alertmanager, which this machine reaches as every node does. */
export async function urlsOf(program: "prometheus" | "alertmanager"): Promise<string[]> {
  const { items } = await kubectlJson<{ items: any[] }>(
    "get",
    "pods",
    "-n",
    monitoringNamespace,
    "-l",
    `app.kubernetes.io/name=${program}`,
  );
  return items.map(({ status }) => `http://${status.podIP}:${program === "prometheus" ? 9090 : 9093}`);
}

export async function query(
  expression: string,
): Promise<{ metric: Record<string, string>; value: [number, string] }[]> {
  const [url] = await urlsOf("prometheus");
  const answer = await fetch(`${url}/api/v1/query?${new URLSearchParams({ query: expression })}`);
  return ((await answer.json()) as any).data.result;
}

export const untilSilent = () =>
  eventually("no alert fires", 420, async () => (await query("ALERTS")).length === 0);

export type Receiver = Awaited<ReturnType<typeof startReceiver>>;

/** Has Alertmanager deliver to this process, in the way of docs/monitoring.md. */
export async function startReceiver() {
  const delivered: { name: string; at: number }[] = [];
  const server = createServer(async (request, response) => {
    const { alerts } = (await json(request)) as any;
    for (const { labels, status } of alerts)
      if (status === "firing") delivered.push({ name: labels.alertname, at: Date.now() });
    response.end();
  });
  await once(server.listen(0, network.machine).unref(), "listening");
  const { port } = server.address() as AddressInfo;
  const name = `drill-${port}`;
  const configuration = JSON.stringify({
    route: { receiver: name, group_by: ["alertname"], group_wait: "1s", group_interval: "5s" },
    receivers: [{ name, webhook_configs: [{ url: `http://${network.machine}:${port}` }] }],
  });
  const secret = ["alertmanager-cloud", "-n", monitoringNamespace];
  await kubectl(
    "create",
    "secret",
    "generic",
    ...secret,
    `--from-literal=alertmanager.yaml=${configuration}`,
  );
  for (const url of await urlsOf("alertmanager"))
    await eventually("Alertmanager knows the receiver", 240, async () =>
      (await (await fetch(`${url}/api/v2/receivers`)).text()).includes(name),
    );
  return {
    /** Lets something fail, and waits for these alerts, each within two minutes. */
    async expect(names: string[], fail: () => unknown): Promise<void> {
      const start = Date.now();
      await fail();
      const timed = names.map(async (name) => {
        const left = 120 - (Date.now() - start) / 1000;
        const alert = await eventually(name, left, async () =>
          delivered.find((one) => one.name === name && one.at > start),
        );
        console.log(`${name}: delivered after ${Math.round((alert!.at - start) / 1000)} s`);
      });
      await Promise.all(timed);
    },
    stop: () => kubectl("delete", "secret", ...secret),
  };
}
