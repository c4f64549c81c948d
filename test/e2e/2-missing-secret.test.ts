// @needs cloud
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { parse } from "yaml";
import { attempt } from "../../lib/run";
import { kubectl, namespace, pulumi } from "../support/cloud";
import { blockWith } from "../support/manual";
import { configure, inProject, skipCheckpoints } from "../support/operator";

const secret = "missing-secret-test";
const s3 = { type: "s3", endpoint: "https://s3.example.org", bucket: "images", secret };

skipCheckpoints();
configure({ glance: { stores: { file: { type: "file" }, s3 } } });
after(() => kubectl("delete", "secret", secret, "-n", namespace, "--ignore-not-found"));

async function findings() {
  const { stdout } = await attempt("genestack", ["check", "--stack=aio", "--json"], inProject);
  return JSON.parse(stdout).findings.map(({ what }) => what);
}

const setKeys = (stringData: object) =>
  kubectl("patch", "secret", secret, "-n", namespace, `--patch=${JSON.stringify({ stringData })}`);

test("An update whose Secret is missing stops before it changes a workload", async () => {
  const generation = () =>
    kubectl("get", "deployment/glance-api", "-n", namespace, "--output=jsonpath={.metadata.generation}");
  const before = await generation();
  const { code, stdout } = await pulumi(["up", "--yes", "--skip-preview"]);
  assert.notEqual(code, 0);
  assert.match(
    stdout,
    /glance\.stores\.s3 needs the Secret openstack\/missing-secret-test, which does not exist/,
  );
  assert.equal(await generation(), before);
});

test("genestack check names each key that is missing or unusable", async () => {
  const place = `the Secret openstack/${secret}`;
  const needs = (key: string) => `genestack:glance.stores.s3 needs the key ${key} in ${place}`;
  await kubectl("create", "secret", "generic", secret, "-n", namespace);
  assert.deepEqual(await findings(), [needs("accessKey"), needs("secretKey")]);
  await setKeys({ accessKey: "a\n", secretkey: "b" });
  assert.deepEqual(await findings(), [
    `the key accessKey of ${place} ends in a line break`,
    needs("secretKey"),
  ]);
  await setKeys({ accessKey: "a", secretKey: "b" });
  assert.deepEqual(await findings(), []);
});

test("The manual's patch for a secret option stops a preview until its Secret exists", async (context) => {
  const example = blockWith("docs/configure/settings.md", "secretKeyRef");
  const preview = () => pulumi(["preview"], parse(example));
  const refused = await preview();
  assert.notEqual(refused.code, 0);
  assert.match(refused.stdout, /barbican\.patches needs the Secret openstack\/vault, which does not exist/);
  await kubectl("create", "secret", "generic", "vault", "-n", namespace, "--from-literal=secretId=test");
  context.after(() => kubectl("delete", "secret", "vault", "-n", namespace));
  const { code, stdout } = await preview();
  assert.equal(code, 0, stdout);
});
