import assert from "node:assert/strict";
import { before, test } from "node:test";
import { attempt } from "../../lib/run";
import { servicesOverlay } from "../../local/services-overlay";
import { up } from "../../local/up";
import { serviceNames } from "../../settings/schema";
import { endpoints, kubectl, namespace } from "../support/cloud";
import { asAdministrator } from "../support/dashboards";
import { testFiles } from "../support/nested-tests";

/* A new `aio` with all services and internal TLS. Each service's clients have their own options for the CA. */

before(async () => {
  const overlay = servicesOverlay(serviceNames, { "genestack:internalTls": true });
  Object.assign(process.env, await up({ stack: "aio", cluster: "local", overlay }));
});

testFiles(
  ["services/all", "services/catalog", "services/related", "e2e/1-instance", "e2e/1-verify"],
  "with internal TLS",
);

test("Horizon lists Magnum's clusters", async () => {
  const urls = await endpoints();
  await asAdministrator("horizon", urls, async (page) => {
    const [response] = await Promise.all([
      page.waitForResponse((response) => response.url().includes("/api/container_infra/clusters")),
      page.goto(`${urls.horizon}/project/clusters`),
    ]);
    assert.equal(response.status(), 200);
  });
});

// Some clients only log the error, and continue without the answer.
test("No pod has logged a certificate that it does not trust", async () => {
  const running = ["-n", namespace, "--field-selector=status.phase=Running"];
  const pods = (await kubectl("get", "pods", ...running, "-o=name")).trim().split("\n");
  assert.ok(pods.length > 50);
  const failing = [];
  for (const pod of pods) {
    // The autoscaler may have removed it.
    const { stdout } = await attempt("kubectl", ["logs", "-n", namespace, pod, "--all-containers"]);
    if (stdout.includes("CERTIFICATE_VERIFY_FAILED")) failing.push(pod);
  }
  assert.deepEqual(failing, []);
});
