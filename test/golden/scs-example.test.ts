import assert from "node:assert/strict";
import { test } from "node:test";
import { parse } from "yaml";
import { textOf } from "../support/manual";
import { objectsOf, previewSteps } from "../support/preview";

test("The SCS example previews, and the pods that use Ceph wait for its check", async () => {
  const { config } = parse(textOf("docs/examples/Pulumi.scs.yaml"));
  const steps = await previewSteps("base", {
    ...config,
    "genestack:imageRegistry": "genestack.local",
    "genestack:internalTls": true,
  });
  const objects = objectsOf(steps).map(({ object }) => object);
  const { images, flavors } = JSON.parse(
    objects.find(({ data }) => data?.["resources.json"])!.data["resources.json"],
  );
  assert.equal(images["Ubuntu 24.04"].properties.image_build_date, "2026-12-01");
  assert.equal(Object.keys(flavors).length, 31);
  assert.ok(!objects.some(({ metadata }) => /^(glance-images|nova-flavors)/.test(metadata.name)));
  for (const name of [
    "Deployment/openstack/glance-api",
    "StatefulSet/openstack/cinder-volume-ceph",
    "DaemonSet/openstack/nova-compute",
  ])
    assert.match(
      steps.find(({ urn }) => urn.endsWith(name))!.newState!.dependencies!.join(),
      /Job\/openstack\/ceph-check/,
    );
});
