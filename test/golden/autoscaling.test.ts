import assert from "node:assert/strict";
import { test } from "node:test";
import { objectsOf, previewSteps } from "../support/preview";

test("A service's CPU target overrides the cloud's, for that service only", async () => {
  const steps = await previewSteps("base", {
    "genestack:services": ["keystone", "placement"],
    "genestack:containers": { autoscaleAt: 70 },
    "genestack:placement": { autoscaleAt: 40 },
  });
  const targets = objectsOf(steps)
    .map(({ object }) => object)
    .filter(({ kind }) => kind === "HorizontalPodAutoscaler")
    .map(({ metadata, spec }) => [metadata.name, spec.metrics[0].resource.target.averageUtilization]);
  assert.deepEqual(Object.fromEntries(targets), { "keystone-api": 70, "placement-api": 40 });
});
