import assert from "node:assert/strict";
import { before, test } from "node:test";
import { project } from "../../lib/paths";
import { attempt, run } from "../../lib/run";
import { servicesOverlay } from "../../local/services-overlay";
import { up } from "../../local/up";
import { serviceNames } from "../../settings/schema";
import { apiAs } from "../support/api";
import { assertAudited, auditLog } from "../support/audit";
import { eventually } from "../support/cloud";
import { testFiles } from "../support/nested-tests";

/* A new `aio` with all services, on the release that the README recommends. */

const release = "2026.1";

/** A site's own PYTHONPATH must hide neither the audit filter nor nova_api.py. */
const withPythonPath = (name: string) => ({
  patches: [
    {
      target: { kind: "Deployment", name },
      patch: [
        {
          op: "add",
          path: "/spec/template/spec/containers/0/env/-",
          value: { name: "PYTHONPATH", value: "/site" },
        },
      ],
    },
  ],
});

before(async () => {
  const overlay = servicesOverlay(serviceNames, {
    "genestack:release": release,
    "genestack:nodeCertificates": true,
    "genestack:audit": true,
    "genestack:glance": withPythonPath("glance-api"),
    "genestack:nova": withPythonPath("nova-api"),
  });
  Object.assign(process.env, await up({ stack: "aio", cluster: "local", overlay }));
});

test(`All services run ${release}`, async () => {
  const components: { release?: string }[] = JSON.parse(
    await run("genestack", ["versions", "--stack=aio", "--json"]),
  );
  assert.deepEqual(
    components.flatMap((component) => component.release ?? []),
    serviceNames.map(() => release),
  );
});

testFiles(
  [
    "services/all",
    "services/catalog",
    "services/related",
    "e2e/1-instance",
    "e2e/1-least-privilege",
    "e2e/4-neutron-rollout",
  ],
  `on ${release}`,
);

test("Every API has logged CADF events", () =>
  assertAudited(serviceNames.filter((name) => !["horizon", "skyline", "ceilometer"].includes(name))));

test("A token in X-Storage-Token does not evade the audit log", async () => {
  const api = await apiAs({}, "x-storage-token");
  await assert.rejects(api("compute", "GET /flavors/evasive"), /status 404/);
  await eventually("its event", 10, async () =>
    (await auditLog("nova")).some((line) => line.includes("/flavors/evasive")),
  );
});

test(`Tempest's smoke tests pass on ${release}`, async (context) => {
  const { code, stdout, stderr } = await attempt("make", ["tempest", "TESTS=smoke"], {
    cwd: project,
    timeout: 3000,
  });
  assert.equal(code, 0, stdout + stderr);
  context.diagnostic(stdout);
});
