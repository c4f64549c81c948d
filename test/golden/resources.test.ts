import assert from "node:assert/strict";
import { test } from "node:test";
import { podSpec } from "../../components/chart/object";
import { bytesOf, coresOf } from "../../components/infrastructure/resources";
import { everything, objectsOf, previewSteps } from "../support/preview";

test("With large default requests, no container requests more than its limit", async () => {
  const steps = await previewSteps("base", {
    ...everything,
    "genestack:containers": { requests: { cpu: "2", memory: "3Gi" } },
    "genestack:keystone": { resources: { limits: { cpu: "1", memory: "2Gi" } } },
    "genestack:resources": { flavors: { small: { vcpus: 1, ram: 512, disk: 1 } } },
    "genestack:backup": {
      target: { type: "s3", endpoint: "https://s3.example.org", bucket: "cloud", secret: "backups" },
    },
  });
  const containers = objectsOf(steps).flatMap(({ object }) => {
    const { containers = [], initContainers = [] } = podSpec(object as any) ?? ({} as any);
    return [...containers, ...initContainers].map(({ name, resources }) => ({
      name: `${object.metadata.name}/${name}`,
      ...resources,
    }));
  });
  assert.ok(containers.filter(({ requests }) => requests?.memory === "3Gi").length > 100);
  const rejected = containers.filter(
    ({ requests = {}, limits = {} }) =>
      bytesOf(requests.memory) > bytesOf(limits.memory) || coresOf(requests.cpu) > coresOf(limits.cpu),
  );
  assert.deepEqual(rejected, []);
});
