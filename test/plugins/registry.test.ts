import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { publishedManifest } from "../../cli/images/mirror";
import { pushImage } from "../../cli/images/push";
import { digestsOf } from "../../cli/images/update";
import { digestOf } from "../../images/archive";
import { writeArchive } from "../../images/oci";
import { copyImage, manifestOf } from "../../images/skopeo";
import { run } from "../../lib/run";
import { publishedAs } from "../../releases/images";
import { freePort, password, type Registry, startRegistry } from "../support/registry";
import { run as genestack } from "../unit/cli/run";

const folder = mkdtempSync(join(tmpdir(), "genestack-images-"));
const image = { name: "tiny:1", archive: join(folder, "tiny.tar") };
/** What skopeo and the project read, and the tests set. */
const { REGISTRY_AUTH_FILE, HOME, GENESTACK_OVERLAY } = process.env;
let registry: Registry;
let cloud: string;

before(async () => {
  registry = await startRegistry();
  cloud = `${registry.host}/cloud`;
  writeFileSync(join(folder, "file"), "tiny");
  await run("tar", ["--create", "--file", join(folder, "layer.tar"), "--directory", folder, "file"]);
  await writeArchive(image.archive, `genestack.local/${image.name}`, join(folder, "layer.tar"), {});
  logIn(password);
});
after(() => {
  registry?.stop();
  rmSync(folder, { recursive: true });
  for (const [name, value] of Object.entries({ REGISTRY_AUTH_FILE, HOME, GENESTACK_OVERLAY }))
    if (value === undefined) delete process.env[name];
    else process.env[name] = value;
});

const logIn = (secret: string) => Object.assign(process.env, registry.login(secret));

/** An image without files for each architecture, under one digest, in the test's registry. */
async function publish(name: string, architectures: string[]): Promise<string> {
  const layout = mkdtempSync(join(folder, "layout-"));
  const blobs = join(layout, "blobs", "sha256");
  mkdirSync(blobs, { recursive: true });
  const blob = (mediaType: string, content: object) => {
    const text = JSON.stringify(content);
    const hash = createHash("sha256").update(text).digest("hex");
    writeFileSync(join(blobs, hash), text);
    return {
      mediaType: `application/vnd.oci.image.${mediaType}+json`,
      digest: `sha256:${hash}`,
      size: text.length,
    };
  };
  const manifests = architectures.map((architecture) => {
    const platform = { architecture, os: "linux" };
    const config = blob("config.v1", { ...platform, rootfs: { type: "layers", diff_ids: [] } });
    const mediaType = "application/vnd.oci.image.manifest.v1+json";
    return { ...blob("manifest.v1", { schemaVersion: 2, mediaType, config, layers: [] }), platform };
  });
  const mediaType = "application/vnd.oci.image.index.v1+json";
  const top =
    manifests.length === 1 ? manifests[0]! : blob("index.v1", { schemaVersion: 2, mediaType, manifests });
  writeFileSync(join(layout, "index.json"), JSON.stringify({ schemaVersion: 2, manifests: [top] }));
  writeFileSync(join(layout, "oci-layout"), JSON.stringify({ imageLayoutVersion: "1.0.0" }));
  const target = `docker://${registry.host}/${name}`;
  await run("skopeo", [
    "copy",
    "--all",
    "--preserve-digests",
    "--dest-tls-verify=false",
    `oci:${layout}`,
    target,
  ]);
  return top.digest;
}

test("An image is pushed as it is, and once", async () => {
  assert.equal(await pushImage(image, cloud, false), true);
  assert.equal((await manifestOf(`${cloud}/tiny:1`, false))?.digest, await digestOf(image.archive));
  assert.equal(await pushImage(image, cloud, false), false);
});

test("A wrong password is said before anything is built, with the way to log in", async () => {
  logIn("wrong");
  try {
    const start = Date.now();
    await assert.rejects(genestack("images", "push", cloud), {
      name: "UserError",
      message: new RegExp(
        `registry ${registry.host} requires valid credentials.*fix: skopeo login ${registry.host}`,
        "s",
      ),
    });
    assert.ok(Date.now() - start < 20_000);
  } finally {
    logIn(password);
  }
});

test("A registry that is away is said at once", async () => {
  const away = `127.0.0.1:${await freePort()}`;
  await assert.rejects(
    genestack("images", "push", `${away}/cloud`),
    new RegExp(`registry ${away} does not respond`),
  );
});

test("A digest is recorded of an image that is there, and runs on the nodes", async () => {
  const digest = await publish("public/both:1", ["arm64", "amd64"]);
  const reference = `${registry.host}/public/both:1`;
  assert.deepEqual(await digestsOf([reference]), { [reference]: digest });
  assert.equal((await publishedManifest(`${reference}@${digest}`, false)).digest, digest);
  await assert.rejects(
    publishedManifest(`${reference}@sha256:${"0".repeat(64)}`, false),
    /deleted it.*images update/s,
  );
  await assert.rejects(digestsOf([`${registry.host}/public/none:1`]), /image .*none:1 was not found/);
  await publish("public/other:1", ["arm64"]);
  await assert.rejects(digestsOf([`${registry.host}/public/other:1`]), /is for arm64: nodes are amd64/);
});

test("A mirror has a published image with its digest, for all architectures", async () => {
  const digest = await publish("airshipit/skyline:2025.2-ubuntu_noble", ["amd64", "arm64"]);
  // A release that is not built here.
  const overlay = join(folder, "Pulumi.base.yaml");
  writeFileSync(overlay, 'config:\n  genestack:skyline: { release: "2025.2" }\n');
  process.env.GENESTACK_OVERLAY = overlay;
  // The publisher's registry is this registry here: https://github.com/containers/image/blob/main/docs/containers-registries.conf.5.md
  const config = join(folder, ".config", "containers");
  mkdirSync(config, { recursive: true });
  writeFileSync(
    join(config, "registries.conf"),
    ["quay.io", "ghcr.io"]
      .map((host) => `[[registry]]\nprefix = "${host}"\nlocation = "${registry.host}"\ninsecure = true\n`)
      .join(""),
  );
  process.env.HOME = folder;
  const { out, err } = await genestack("images", "mirror", cloud);
  assert.match(err, /copy .*cloud\/skyline:2025\.2: done/);
  assert.match(out, /^image +result\n\S+cloud\/skyline:2025\.2 +copied$/);
  const copied = await manifestOf(`${cloud}/skyline:2025.2`, false);
  assert.equal(copied?.digest, digest);
  assert.deepEqual(await copied.architectures(), ["amd64", "arm64"]);
  assert.deepEqual(JSON.parse((await genestack("images", "mirror", cloud, "--json")).out), {
    images: [{ image: `${cloud}/skyline:2025.2`, copied: false }],
  });
});

test("A Skyline release that can also be built is mirrored, unless it has been pushed", async () => {
  const digest = await publish(publishedAs("skyline:2025.1")!.replace("ghcr.io/", ""), ["amd64"]);
  writeFileSync(process.env.GENESTACK_OVERLAY!, 'config:\n  genestack:skyline: { release: "2025.1" }\n');
  const mirrored = async () => {
    await genestack("images", "mirror", cloud);
    return (await manifestOf(`${cloud}/skyline:2025.1`, false))?.digest;
  };
  assert.equal(await mirrored(), digest);
  await copyImage(image, `${cloud}/skyline:2025.1`, false);
  assert.equal(await mirrored(), await digestOf(image.archive));
});
