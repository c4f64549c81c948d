// @timeout 7200
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { containersOf } from "../../components/production-rules";
import { clusterFolder, network } from "../../local/node/node";
import { kubectlJson } from "../support/cloud";
import { Site, siteValues } from "../support/site";

/* The README's "On your own cluster", word for word, with the stack file as it is shipped and two services. */

const site = new Site("readme", { "genestack:services": ["keystone", "glance"] });
let output = "";

before(() => site.start());
after(() => site.remove());

test("The README's commands install a cloud, and print the address for its DNS record", async () => {
  assert.ok((await site.install()).includes(`"${network.machine}"`));
});

test("Its last commands get a token over HTTPS, and pass genestack verify", async () => {
  output = await site.verify();
  assert.equal(site.env.OS_AUTH_URL, `https://identity.${siteValues.domain}/v3`);
  assert.match(output, /\| id +\| gAAAA/);
  for (const step of ["log in", "upload an image"])
    assert.match(output, new RegExp(`^passed .* ${step}$`, "m"));
});

test("Its backup is in the bucket", () => {
  const [, name] = /^(\S+): \d+ databases and \d+ Secrets? in .* complete$/m.exec(output) ?? [];
  assert.ok(name, output);
  const bucket = join(clusterFolder, "object-store", "data", siteValues.bucket);
  const files = readdirSync(join(bucket, "restore-points", name));
  for (const file of ["databases.sql.zst.enc", "keys.json.enc", "point.json"])
    assert.ok(files.includes(file), `${file} is not among ${files.join(", ")}`);
});

test("Every pod and Job has images from the site's registry, with the digests that the push has recorded", async () => {
  const digests = JSON.parse(readFileSync(join(site.checkout, "releases", "digests.json"), "utf8"));
  const pushed = Object.entries(digests)
    .filter(([reference]) => reference.startsWith(`${siteValues.registry}/`))
    .map(([reference, digest]) => `${reference}@${digest}`);
  const { items } = await kubectlJson("get", "pods,jobs,cronjobs", "--all-namespaces");
  const images = new Set<string>(items.flatMap(containersOf).map(({ image }: any) => image));
  assert.deepEqual(
    [...images].filter((image) => !pushed.includes(image)),
    [],
  );
  for (const name of ["openstack:2026.1", "prometheus:", "cert-manager-controller:"])
    assert.ok([...images].join().includes(`/${name}`), name);
});

test("A preview with the policy pack has no changes and no warnings", async () => {
  const preview = await site.shell("pulumi preview --policy-pack policy --expect-no-changes");
  assert.match(preview, /genestack@v/, "the policy pack has run");
  assert.doesNotMatch(preview, /warning|\[advisory\]/i);
});
