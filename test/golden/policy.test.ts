import assert from "node:assert/strict";
import { join } from "node:path";
import { describe, test } from "node:test";
import { serviceNames } from "../../settings/schema";
import { type Overlay, previewFromNothing, project } from "../support/preview";

const preview = (settings: Overlay) =>
  previewFromNothing("base", ["--policy-pack", join(project, "policy")], settings);
const patched = (target: object, spec: object) => ({ patches: [{ target, patch: { spec } }] });

describe("The policy pack", { concurrency: 2 }, () => {
  test("base keeps all rules, and is told of images without a digest", async () => {
    const { code, stdout } = await preview({
      "genestack:services": serviceNames,
      "genestack:keystone": { image: "own/keystone:2024.1" },
    });
    assert.equal(code, 0, stdout.slice(-3000));
    assert.match(stdout, /\[advisory\] +image-digests[^[]*own\/keystone:2024\.1.*remedy/);
    assert.doesNotMatch(stdout, /can't be known/);
  });

  test("A violation stops the preview with rule, object and remedy", async () => {
    const containers = [{ name: "api", securityContext: { privileged: true } }];
    const { code, stdout } = await preview({
      "genestack:services": ["keystone"],
      "genestack:retainData": "false",
      "genestack:keystone": patched({ kind: "Deployment" }, { template: { spec: { containers } } }),
      "genestack:database": patched({ kind: "MariaDB" }, { primaryService: { type: "LoadBalancer" } }),
      "genestack:queue": { replicas: 1 },
      "genestack:backup": patched({ kind: "CronJob" }, { suspend: true }),
    });
    assert.notEqual(code, 0);
    const expected = {
      "no-privileged-pods": "Deployment.*keystone-api",
      "no-public-databases": "MariaDB.*database",
      "retain-data": "Database.*keystone",
      quorum: "RabbitmqCluster.*queue",
      "restore-points": "CronJob backup-points",
    };
    for (const [rule, object] of Object.entries(expected))
      assert.match(stdout, new RegExp(`\\[mandatory\\] +${rule}[^[]*${object}.*; remedy: `));
  });
});
