import { run } from "../../lib/run";
import { startLoop } from "./client-loop";
import { eventually, kubectlJson, namespace } from "./cloud";

/**
 * Renews a certificate while a client calls, and gives the calls that failed.
 *
 * @param serialNumber of the certificate that the server shows
 * @param seconds within which it must be another one
 */
export async function failedWhileRenewed(
  name: string,
  serialNumber: () => Promise<string>,
  seconds: number,
): Promise<string[]> {
  const before = await serialNumber();
  const loop = await startLoop();
  await renew(name);
  await eventually("another certificate", seconds, async () => (await serialNumber()) !== before);
  const answered = loop.answered;
  await eventually("calls with it", 30, async () => loop.answered > answered + 20);
  await loop.stop();
  return loop.failed;
}

/** What `cmctl renew` does: https://cert-manager.io/docs/reference/cmctl/#renew */
async function renew(name: string): Promise<void> {
  const certificate = await kubectlJson("get", "certificate", name, "-n", namespace);
  const now = new Date().toISOString().replace(/\.\d+/, "");
  certificate.status.conditions.push({
    ...{ type: "Issuing", status: "True", reason: "ManuallyTriggered", message: "Renewed by a test" },
    ...{ lastTransitionTime: now, observedGeneration: certificate.metadata.generation },
  });
  await run("kubectl", ["replace", "--subresource=status", "-f", "-"], {
    input: JSON.stringify(certificate),
  });
}
