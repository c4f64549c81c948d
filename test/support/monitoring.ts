import { spawn } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo, Socket } from "node:net";
import { json } from "node:stream/consumers";
import { monitoringNamespace } from "../../components/infrastructure/namespace";
import { network } from "../../local/node/node";
import { eventually, kubectl, kubectlJson } from "./cloud";

export const monitoring = { "genestack:monitoring": { enabled: true } };

const forwarded = new Map<string, string>();

/** Their NetworkPolicy admits only their own node, which is not this machine if there are several. */
async function forward(pod: string, port: number): Promise<string> {
  if (forwarded.has(pod)) return forwarded.get(pod)!;
  const args = ["port-forward", "-n", monitoringNamespace, pod, `:${port}`];
  const child = spawn("kubectl", args, { stdio: ["ignore", "pipe", "ignore"] });
  child.once("exit", () => forwarded.delete(pod));
  process.once("exit", () => child.kill());
  const [line] = await once(child.stdout, "data", { signal: AbortSignal.timeout(60_000) });
  child.unref();
  (child.stdout.resume() as Socket).unref();
  forwarded.set(pod, `http://${/127\S+/.exec(line)![0]}`);
  return forwarded.get(pod)!;
}

/** URLs of the pods of Prometheus or of Alertmanager. */
export async function urlsOf(program: "prometheus" | "alertmanager"): Promise<string[]> {
  const { items } = await kubectlJson<{ items: any[] }>(
    "get",
    "pods",
    "-n",
    monitoringNamespace,
    "-l",
    `app.kubernetes.io/name=${program}`,
  );
  return Promise.all(
    items.map(({ metadata }) => forward(metadata.name, program === "prometheus" ? 9090 : 9093)),
  );
}

export async function query(
  expression: string,
): Promise<{ metric: Record<string, string>; value: [number, string] }[]> {
  const [url] = await urlsOf("prometheus");
  const answer = await fetch(`${url}/api/v1/query?${new URLSearchParams({ query: expression })}`);
  return ((await answer.json()) as any).data.result;
}

export const untilSilent = () =>
  eventually("no alert fires", 420, async () => (await query('ALERTS{alertname!="Watchdog"}')).length === 0);

export type Receiver = Awaited<ReturnType<typeof startReceiver>>;

/** Has Alertmanager deliver to this process, in the way of docs/operate/monitoring.md. */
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
    delivered,
    /** Lets something fail, and waits for these alerts, each within so many seconds. */
    async expect(names: string[], fail: () => unknown, seconds = 120): Promise<void> {
      const start = Date.now();
      await fail();
      const timed = names.map(async (name) => {
        const left = seconds - (Date.now() - start) / 1000;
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
