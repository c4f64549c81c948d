import assert from "node:assert/strict";
import { test } from "node:test";
import * as pulumi from "@pulumi/pulumi";
import { registerObject } from "../../../components/chart";
import { keepVolumeTemplates, sizeVolumes } from "../../../components/openstack/ovn/ovn-volumes";
import { record } from "../infrastructure/record";

test("the volume of each server has the size of the settings, whoever has made it", async () => {
  const { registrations } = await record((opts) => {
    const parent = new pulumi.ComponentResource("genestack:openstack:Ovn", "ovn", {}, opts);
    sizeVolumes({ namespace: "openstack", servers: 3, storage: { size: "2Gi" } }, { parent });
  });
  const [, ...claims] = registrations;
  // The names that Kubernetes gives them: template, StatefulSet, number.
  assert.deepEqual(
    claims.map(({ inputs }) => inputs.metadata.name),
    ["nb", "sb"].flatMap((database) => [0, 1, 2].map((server) => `data-ovn-${database}-${server}`)),
  );
  for (const { type, inputs, retained } of claims) {
    assert.equal(type, "kubernetes:core/v1:PersistentVolumeClaimPatch");
    assert.deepEqual(inputs.spec.resources, { requests: { storage: "2Gi" } });
    assert.equal(inputs.metadata.annotations["pulumi.com/patchForce"], "true");
    assert.equal(retained, true);
  }
});

test("a StatefulSet keeps the template that its volumes were made from", async () => {
  const ignored: Record<string, string[] | undefined> = {};
  const note: pulumi.ResourceTransformation = ({ name, opts }) => void (ignored[name] = opts.ignoreChanges);
  await record((opts) => {
    const parent = new pulumi.ComponentResource("genestack:chart:HelmChart", "chart", {}, opts);
    for (const kind of ["StatefulSet", "Deployment"])
      registerObject(
        kind,
        { apiVersion: "apps/v1", kind, metadata: { name: "it", namespace: "openstack" }, spec: {} },
        // Of those of an object, the first is called first.
        { parent, transformations: [keepVolumeTemplates, note] },
      );
  });
  assert.deepEqual(ignored, { StatefulSet: ["spec.volumeClaimTemplates"], Deployment: undefined });
});
