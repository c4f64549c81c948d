import assert from "node:assert/strict";
import { test } from "node:test";
import { objectsOf, previewSteps } from "../support/preview";

test("The default store and backend are the alphabetically first, whatever the order in the stack file", async () => {
  const files = { type: "files", size: "1Gi" };
  const s3 = { type: "s3", endpoint: "https://s3.example.org", bucket: "images", secret: "s3" };
  const steps = await previewSteps("aio", {
    "genestack:services": ["keystone", "glance", "cinder"],
    "genestack:glance": { stores: { s3, file: { type: "file" } } },
    "genestack:cinder": { backends: { ssd: files, archive: files } },
  });
  const texts = objectsOf(steps)
    .filter(({ object }) => object.kind === "ConfigMap")
    .flatMap(({ object }) => Object.values(object.data));
  const defaults = texts.join("\n").match(/^default_(backend|volume_type) = .*/gm);
  assert.deepEqual(new Set(defaults), new Set(["default_backend = file", "default_volume_type = archive"]));
});
