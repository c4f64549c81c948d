import assert from "node:assert/strict";
import { kubectl, namespace } from "./cloud";

/** The CADF events in the log of a service's API, as lines. */
export async function auditLog(service: string): Promise<string[]> {
  const selector = `--selector=app.kubernetes.io/name=${service},app.kubernetes.io/component=api`;
  const log = await kubectl("logs", "-n", namespace, selector, "--container=api", "--tail=-1");
  return log.split("\n").filter((line) => line.includes("schemas.dmtf.org/cloud/audit"));
}

/** In a JSON log, the event is the record's message. */
function eventIn(line: string) {
  const { payload, message } = JSON.parse(line.slice(line.indexOf('{"'), line.lastIndexOf("}") + 1));
  return payload ?? eventIn(message);
}

/** Asserts that each service has logged CADF events of a known user, and no token. */
export async function assertAudited(services: string[]): Promise<void> {
  const silent = [];
  for (const service of services) {
    const lines = await auditLog(service);
    // Every Fernet token begins like this.
    assert.equal(
      lines.some((line) => line.includes("gAAAAA")),
      false,
      `${service} logs a token`,
    );
    const events = lines.map(eventIn);
    if (
      !events.some(
        ({ outcome, initiator, target }) =>
          outcome === "success" && target.typeURI !== "unknown" && /^[0-9a-f]{32}$/.test(initiator.id),
      )
    )
      silent.push(service);
  }
  assert.deepEqual(silent, []);
}
