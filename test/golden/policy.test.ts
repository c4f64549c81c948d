import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, test } from "node:test";
import { serviceNames } from "../../settings/schema";
import { type Overlay, previewFromNothing, project } from "../support/preview";

const preview = (settings: Overlay, args: string[] = []) =>
  previewFromNothing("base", ["--policy-pack", join(project, "policy"), ...args], settings);
const patched = (target: object, spec: object) => ({ patches: [{ target, patch: { spec } }] });

describe("The policy pack", { concurrency: 2 }, () => {
  test("base keeps all rules, and is told of images without a digest", async () => {
    const { code, stdout } = await preview({
      "genestack:services": serviceNames,
      "genestack:keystone": { image: "own/keystone:2026.1" },
    });
    assert.equal(code, 0, stdout.slice(-3000));
    assert.match(stdout, /\[advisory\] +image-digests[^[]*own\/keystone:2026\.1.*fix: /);
    assert.doesNotMatch(stdout, /can't be known|warning: rule /);
  });

  const containers = [{ name: "api", securityContext: { privileged: true } }];
  const violations = {
    "genestack:services": ["keystone"],
    "genestack:retainData": "false",
    "genestack:internalTls": "false",
    "genestack:keystone": patched({ kind: "Deployment" }, { template: { spec: { containers } } }),
    "genestack:database": patched({ kind: "MariaDB" }, { primaryService: { type: "LoadBalancer" } }),
    "genestack:queue": { replicas: 1 },
    "genestack:backup": patched({ kind: "CronJob" }, { suspend: true }),
  };
  const expected = Object.entries({
    "no-privileged-pods": "Deployment.*keystone-api",
    "no-public-databases": "MariaDB.*database",
    "retain-data": "Database.*keystone",
    quorum: "RabbitmqCluster.*queue",
    "restore-points": "CronJob.*backup-points",
  });

  test("A violation stops the preview with rule, object and remedy", async () => {
    const { code, stdout } = await preview(violations);
    assert.notEqual(code, 0);
    for (const [rule, object] of expected)
      assert.match(stdout, new RegExp(`\\[mandatory\\] +${rule}[^[]*${object}.*; fix: `));
  });

  test("A preview without the pack warns of the same, and goes on", async () => {
    const { code, stdout } = await previewFromNothing("base", [], violations);
    assert.equal(code, 0, stdout.slice(-3000));
    for (const [rule, object] of expected)
      assert.match(stdout, new RegExp(`warning: rule ${rule}: ${object}.*; fix: `));
    assert.match(stdout, /warning: .*unencrypted\s+fix: set genestack:internalTls/);
  });

  test("A cloud without restore points is refused; an object that a rule allows is not", async (context) => {
    const folder = mkdtempSync(join(tmpdir(), "genestack-policy-"));
    context.after(() => rmSync(folder, { recursive: true }));
    const file = join(folder, "exceptions.json");
    writeFileSync(file, JSON.stringify({ "no-privileged-pods": { allowed: ["keystone-api"] } }));
    const { code, stdout } = await preview(
      {
        "genestack:services": ["keystone"],
        "genestack:keystone": violations["genestack:keystone"],
        "genestack:backup": {
          patches: [{ target: { name: "backup-points", kind: "CronJob" }, patch: { $patch: "delete" } }],
        },
      },
      ["--policy-pack-config", file],
    );
    assert.notEqual(code, 0);
    assert.deepEqual(stdout.match(/(?<=\[mandatory\] +)\S+/g), ["backups"]);
  });
});
