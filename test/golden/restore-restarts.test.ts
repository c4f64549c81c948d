import assert from "node:assert/strict";
import { test } from "node:test";
import { objectsOf, previewSteps } from "../support/preview";

test("A restore replaces only the pods that hold state", async () => {
  const restore = { point: "latest", rerunJobs: { backup: "latest" } };
  const objects = objectsOf(await previewSteps("aio", { "genestack:restore": restore }));
  const restarted = objects
    .filter(
      ({ object }) => object.spec?.template?.metadata?.annotations?.["genestack.io/restore"] === "latest",
    )
    .map(({ object }) => object.metadata.name);
  assert.deepEqual(restarted.sort(), [
    "barbican-api",
    "cinder-backup",
    "cinder-scheduler",
    "cinder-volume-files",
    "heat-engine",
    "neutron-api",
    "nova-compute",
    "nova-conductor",
    "nova-scheduler",
  ]);
});
