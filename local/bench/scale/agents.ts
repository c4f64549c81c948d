import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { KubeObject } from "../../../components/chart/object";
import { python } from "../../../components/service/program";
import { kubectl } from "../../../lib/kube/client";
import { batchesOf, waitFor } from "./hosts";
import { computesUp } from "./load";

/* kwok runs no containers. The simulated nodes' processes that connect to MariaDB and RabbitMQ run on the real nodes. */

export async function startProxies(hosts: string[]): Promise<void> {
  const script = "for host; do haproxy -db -q -f /etc/database-proxy/haproxy.cfg & sleep 0.5; done; wait";
  await startCopies("database-proxy", ["sh", "-c", script, "sh"], hosts);
}

export async function startComputes(hosts: string[]): Promise<void> {
  const script = readFileSync(join(__dirname, "computes.py"), "utf8");
  for (const batch of batchesOf(hosts)) {
    await startCopies("nova-compute", [python, "-c", script], batch);
    await waitFor("Nova to list these hosts as up", async () => {
      const up = await computesUp();
      return batch.filter((host) => !up.includes(host));
    });
  }
}

/** A pod like those of a DaemonSet, but without its labels, probes and limits. */
async function startCopies(daemonSet: string, command: string[], hosts: string[]): Promise<void> {
  const { spec } = (JSON.parse(await kubectl(["get", "daemonset", daemonSet, "--output=json"])) as KubeObject)
    .spec.template;
  const { name, image, env, volumeMounts } = spec.containers[0];
  const resources = { requests: { cpu: "150m" } };
  const pod = {
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name: `${hosts[0]}-${daemonSet}` },
    spec: {
      ...spec,
      tolerations: [],
      restartPolicy: "Never",
      containers: [{ name, image, env, volumeMounts, resources, command: [...command, ...hosts] }],
    },
  };
  await kubectl(["create", "--filename=-"], { input: JSON.stringify(pod) });
}
