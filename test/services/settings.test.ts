import assert from "node:assert/strict";
import { test } from "node:test";
import { serviceNames } from "../../settings/schema";
import { apiAs } from "../support/api";
import { assertAudited, auditLog } from "../support/audit";
import { eventually, kubectl, kubectlJson, namespace, openstack } from "../support/cloud";
import { logsByPod } from "../support/logs";
import { query, untilSilent } from "../support/monitoring";
import { testFiles } from "../support/nested-tests";
import { genestack } from "../support/operator";

/* The settings of local/test/all-services.ts, which each service must implement in its own way. */

test("All services run the release of the shipped stack file", async () => {
  const components: { release?: string }[] = JSON.parse(await genestack("versions", "--stack=aio", "--json"));
  assert.deepEqual(
    components.flatMap((component) => component.release ?? []),
    serviceNames.map(() => "2026.1"),
  );
});

// The tests below read what these requests leave in the logs.
testFiles(["services/all"], "before the logs are read");

test("Prometheus reads every exporter and each API's certificate, and no alert fires", async () => {
  await untilSilent();
  const labels = async (label, expression) =>
    (await query(`count by (${label}) (${expression})`)).map(({ metric }) => metric[label]).sort();
  assert.deepEqual(await labels("job", "up == 0"), []);
  assert.deepEqual(await labels("job", "mysql_up == 1"), ["database"]);
  assert.deepEqual(await labels("binary", 'openstack_service_up{binary="nova-compute"} == 1'), [
    "nova-compute",
  ]);
  assert.deepEqual(
    await labels("service", 'probe_ssl_earliest_cert_expiry{job="api"}'),
    serviceNames.filter((name) => name !== "ceilometer").sort(),
  );
});

test("Every API has logged CADF events", () =>
  assertAudited(serviceNames.filter((name) => !["horizon", "skyline", "ceilometer"].includes(name))));

test("A token in X-Storage-Token does not evade the audit log", async () => {
  const api = await apiAs({}, "x-storage-token");
  await assert.rejects(api("compute", "GET /flavors/evasive"), /status 404/);
  await eventually("its event", 10, async () =>
    (await auditLog("nova")).some((line) => line.includes("/flavors/evasive")),
  );
});

test("The checks find nothing, and the node commands read Nova and Neutron", async () => {
  assert.deepEqual(JSON.parse(await genestack("check", "--stack=aio", "--json")).findings, []);
  const [node] = (await kubectlJson("get", "nodes")).items;
  assert.match(await genestack("node", "undrain", node.metadata.name, "--yes"), /Enable nova-compute\nDone/);
});

async function podsThatLogged(texts) {
  const logs = Object.entries(await logsByPod());
  assert.ok(logs.length > 50);
  return logs.filter(([, log]) => texts.some((text) => log.includes(text))).map(([pod]) => pod);
}

// Some clients only log the error, and continue without the answer.
test("No pod has logged a certificate that it does not trust, or a failure of its log formatter", async () => {
  assert.deepEqual(await podsThatLogged(["CERTIFICATE_VERIFY_FAILED", "--- Logging error ---"]), []);
});

test("No pod has logged a password or a token", async () => {
  const { items } = await kubectlJson("get", "secrets", "-n", namespace);
  const passwords = items.flatMap(({ data }) =>
    data?.password ? [Buffer.from(data.password, "base64").toString()] : [],
  );
  assert.ok(passwords.length > serviceNames.length);
  // Every Fernet token begins like this.
  assert.deepEqual(await podsThatLogged([...passwords, "gAAAAA"]), []);
});

test("An idle API pod stops long before its grace period ends", async () => {
  const glance = ["-n", namespace, "-l", "app.kubernetes.io/name=glance,app.kubernetes.io/component=api"];
  const [pod] = (await kubectlJson("get", "pods", ...glance)).items;
  assert.equal(pod.spec.terminationGracePeriodSeconds, 300);
  await kubectl("delete", "pod", "-n", namespace, pod.metadata.name, "--timeout=90s");
  await eventually("its replacement responds", 180, () => openstack("image", "list"));
});
