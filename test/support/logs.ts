import assert from "node:assert/strict";
import { attempt } from "../../lib/run";
import { eventually, kubectl, kubectlJson, namespace } from "./cloud";

/** The logs of all pods of the services, finished Jobs included. */
export async function logsByPod(): Promise<Record<string, string>> {
  const pods = (await kubectl("get", "pods", "-n", namespace, "-o=name")).trim().split("\n");
  const logs: Record<string, string> = {};
  for (const pod of pods) {
    // The autoscaler may have removed it.
    logs[pod] = (await attempt("kubectl", ["logs", "-n", namespace, pod, "--all-containers"])).stdout;
  }
  return logs;
}

async function logsOf(selector: string): Promise<string> {
  // A pod that the autoscaler has just added has no log yet.
  const started = "--field-selector=status.phase!=Pending";
  const { items } = await kubectlJson("get", "pods", "-A", "-l", selector, started);
  const logs = items.map(({ metadata }: any) =>
    kubectl("logs", "-n", metadata.namespace, metadata.name, "--all-containers", "--since=10m"),
  );
  assert.notEqual(logs.length, 0, selector);
  return (await Promise.all(logs)).join("\n");
}

/** Waits until the gateway has logged a request, then asserts that neither it nor the component behind it logged `secret`. */
export async function assertNotLogged(secret: string, request: RegExp, component: string): Promise<void> {
  const gateway = "app.kubernetes.io/name=envoy";
  // Envoy flushes its access log every 10 s.
  await eventually("the gateway logs the request", 40, async () => request.test(await logsOf(gateway)));
  for (const selector of [gateway, `app.kubernetes.io/component=${component}`])
    assert.ok(!(await logsOf(selector)).includes(secret), `${selector} logs the secret`);
}
