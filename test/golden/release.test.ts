import assert from "node:assert/strict";
import { test } from "node:test";
import { objectsOf, previewFromNothing } from "../support/preview";

test("An unquoted genestack:release selects the images, and the preview warns about each release", async () => {
  const { code, stdout, stderr } = await previewFromNothing("base", ["--json"], {
    "genestack:release": 2026.1,
    "genestack:keystone": { release: "2024.1" },
    "genestack:glance": { release: "2025.2" },
  });
  assert.equal(code, 0, stdout.slice(-3000) + stderr);
  const { steps, diagnostics } = JSON.parse(stdout);
  const objects = objectsOf(steps).map(({ object }) => object);
  const container = (name: string) =>
    objects.find(({ kind, metadata }) => kind === "Deployment" && metadata.name === name)!.spec.template.spec
      .containers[0];
  assert.match(container("keystone-api").image, /:2024\.1-/);
  assert.match(container("nova-api").image, /:2026\.1-/);
  assert.match(container("nova-api").command.join(" "), /=nova_api:application=$/);
  assert.match(container("nova-metadata").command.join(" "), /=nova\.wsgi\.metadata:application=$/);
  assert.match(JSON.stringify(diagnostics), /2024\.1 no longer gets security fixes \(keystone\)/);
  assert.match(JSON.stringify(diagnostics), /never run OpenStack 2025\.2 \(glance\)/);
});
