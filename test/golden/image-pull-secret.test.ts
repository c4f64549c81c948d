import assert from "node:assert/strict";
import { test } from "node:test";
import { stringify } from "yaml";
import { objectsOf, type Step } from "../support/preview";
import { inSandbox } from "../support/sandbox";

const config = {
  "genestack:footprint": "aio",
  "genestack:domain": "cloud.example.org",
  "genestack:services": ["keystone"],
  "genestack:imageRegistry": "registry.example.org",
};

test("The log-in to the registry of images is encrypted, in every namespace, and in no preview", async () => {
  const files = { "Pulumi.aio.yaml": stringify({ config }) };
  await inSandbox("aio", { files, links: ["index.ts"] }, async ({ pulumi }) => {
    const set = async (name: string, ...value: string[]) => {
      const { code, stderr } = await pulumi(
        "config",
        "set",
        "--path",
        `genestack:imageRegistryLogin.${name}`,
        ...value,
      );
      assert.equal(code, 0, stderr);
    };
    await set("username", "puller");
    await set("password", "s3cret");
    const refused = await pulumi("preview");
    assert.match(refused.stdout + refused.stderr, /imageRegistryLogin: is in plain text; .*--secret/);
    await set("password", "s3cret", "--secret");
    const { code, stdout, stderr } = await pulumi("preview", "--json");
    assert.equal(code, 0, stdout + stderr);
    for (const secret of ["s3cret", Buffer.from("puller:s3cret").toString("base64")])
      assert.ok(!(stdout + stderr).includes(secret));
    const objects = objectsOf((JSON.parse(stdout) as { steps: Step[] }).steps).map(({ object }) => object);
    const secrets = objects.filter(({ type }) => type === "kubernetes.io/dockerconfigjson");
    assert.deepEqual(secrets.map(({ metadata }) => metadata.namespace).sort(), ["openstack", "operators"]);
    const servers = objects.filter(({ kind }) => kind === "Deployment" || kind === "MariaDB");
    assert.ok(servers.length >= 3);
    for (const { spec } of servers)
      assert.deepEqual((spec.template?.spec ?? spec).imagePullSecrets, [{ name: "image-registry" }]);
  });
});
