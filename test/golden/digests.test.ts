import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { stackYaml } from "../../cli/update/stack-file";
import { containersOf } from "../../components/production-rules";
import { imagesOf } from "../../settings/images";
import { cloudSettings } from "../../settings/read";
import { serviceNames } from "../../settings/schema";
import { objectsOf, project } from "../support/preview";
import { inSandbox } from "../support/sandbox";

const registry = "registry.example.org:5000/cloud";
const digest = `sha256:${"0f".repeat(32)}`;

const settings = {
  footprint: "base",
  domain: "cloud.example.org",
  release: "2026.1",
  imageRegistry: registry,
  services: serviceNames,
  internalTls: "true",
  nodeCertificates: "true",
  monitoring: { enabled: true },
  gateway: { certificate: { acme: {} } },
  backup: { target: { type: "s3", endpoint: "https://s3.example.org", bucket: "cloud", secret: "s3" } },
  octavia: { amphora: {} },
};

test("Recorded digests reach every image, also those that operators start", async () => {
  const references = imagesOf(cloudSettings(settings as any));
  const digests = Object.fromEntries(references.map((reference) => [reference, digest]));
  const config = Object.entries(settings).map(([key, value]) => [`genestack:${key}`, value]);
  const files = {
    "Pulumi.base.yaml": stackYaml({ config: Object.fromEntries(config) }),
    "index.ts": `
      Object.assign(require("${join(project, "releases/digests.json")}"), ${JSON.stringify(digests)});
      require("${join(project, "index.ts")}");`,
  };
  const { code, stdout, stderr } = await inSandbox("base", { files }, ({ pulumi }) =>
    pulumi("preview", "--json"),
  );
  assert.equal(code, 0, stdout.slice(-3000) + stderr);
  const objects: any[] = objectsOf(JSON.parse(stdout).steps).map(({ object }) => object);
  // Operators take images from their arguments, ConfigMaps and custom resources.
  const named = JSON.stringify(objects).match(/registry\.example\.org[\w./:@-]+/g)!;
  const images = [...named, ...objects.flatMap(containersOf).map(({ image }) => image)];
  assert.deepEqual(new Set(images), new Set(references.map((reference) => `${reference}@${digest}`)));

  // The operator's own choice would lack the digest, and keep a previous registry.
  const { galera, updateStrategy } = objects.find(({ kind }) => kind === "MariaDB").spec;
  for (const { image } of [galera.agent, galera.initContainer]) assert.match(image, /mariadb-operator:.*@/);
  assert.equal(updateStrategy.autoUpdateDataPlane, false);
});
