import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { UsageError } from "../../../cli/command";
import { debianPackages, goModules, packagesIn, pythonPackage } from "../../../cli/images/packages";
import { afterPush } from "../../../cli/images/push";
import { registryOf } from "../../../cli/images/registry";
import { spdxDocument } from "../../../cli/images/spdx";
import { originsOf, settingsOf } from "../../../cli/images/stack";
import { digestsText, referencesToPin } from "../../../cli/images/update";
import { writeArchive } from "../../../images/oci";
import { isLoopback, registryError } from "../../../images/skopeo";
import { run as execute } from "../../../lib/run";
import { run } from "./run";

const digest = `sha256:${"0f".repeat(32)}`;

test("Help says what each command does", async () => {
  const commands = ["list", "build", "push", "mirror", "update", "contents"];
  assert.match((await run("images", "--help")).out, new RegExp(commands.join("[^]*")));
  for (const command of commands)
    assert.match(
      (await run("images", command, "--help")).out,
      new RegExp(`^Usage: genestack images ${command} `),
    );
});

test("The images of a stack are listed with where they come from", async () => {
  const { out } = await run("images", "list", "--stack", "aio", "--json");
  const images = JSON.parse(out) as { reference: string; source: string }[];
  assert.ok(images.length >= 10);
  for (const { reference, source } of images) {
    assert.match(reference, /^genestack\.local\/[a-z-]+:[^@]+$/);
    assert.equal(source, "built here");
  }
  assert.match(
    (await run("images", "list")).out,
    /^quay\.io\/airshipit\/libvirt:2026\.1\S+ +public registry/m,
  );
  await assert.rejects(
    run("images", "list", "--stack", "bsae"),
    /stack "bsae" has no stack file, did you mean "base"/,
  );
});

test("All images of the stack base are built here; of releases that are not, the published ones stand in", async () => {
  const settings = await settingsOf("base");
  const { built, published } = originsOf(settings);
  for (const name of ["openstack:2026.1", "skyline:2026.1", "libvirt:11.3"])
    assert.ok(built.includes(name), name);
  assert.deepEqual(published, []);
  const of = (service: "skyline" | "glance", release: string) =>
    originsOf({ ...settings, [service]: { ...settings[service], release } });
  assert.deepEqual(
    of("skyline", "2025.2").published.map(({ name }) => name),
    ["skyline:2025.2"],
  );
  assert.throws(() => of("glance", "2025.2"), /cannot build \S+openstack:2025\.2\n.*2024\.1, 2025\.1/);
});

test("A registry is named as references name it, and what is clear is taken", () => {
  for (const [given, meant] of [
    ["registry.example.org", "registry.example.org"],
    ["https://registry.example.org:5000/Cloud/images/", "registry.example.org:5000/cloud/images"],
    ["ghcr.io/My-Company/genestack", "ghcr.io/my-company/genestack"],
    ["localhost/cloud", "localhost/cloud"],
    ["127.0.0.1:5000", "127.0.0.1:5000"],
  ] as const)
    assert.equal(registryOf(given), meant);
  for (const given of [
    ...["", "cloud", "my_host.example.org", "registry.example.org/cloud:1", "registry.example.org//cloud"],
    ...["registry.example.org/a b", "user@registry.example.org", "registry.example.org:port", "--x.org"],
  ])
    assert.throws(() => registryOf(given), UsageError, given);
  assert.throws(() => registryOf("cloud"), /fix: docker\.io\/cloud, if you mean Docker Hub/);
});

test("Only on the loopback does a registry do without HTTPS by itself", () => {
  for (const host of ["localhost", "localhost:5000/a", "127.0.0.1:5000/a", "127.1.2.3"])
    assert.ok(isLoopback(host));
  for (const host of [
    "registry.example.org",
    "127.0.0.1.example.org",
    "localhost.example.org",
    "10.0.0.1:5000",
  ])
    assert.ok(!isLoopback(host), host);
});

test("What a registry refuses is said with its cause and a remedy", () => {
  const said = (message: string) =>
    registryError("registry.example.org/cloud/it:1", `x\ntime="now" level=fatal msg="${message}"`).message;
  const ping =
    'pinging container registry registry.example.org: Get \\"https://registry.example.org/v2/\\": ';
  for (const [message, expected] of [
    [
      `${ping}dial tcp: lookup registry.example.org: no such host`,
      /does not respond: .*no such host\n.*check its name/,
    ],
    [`${ping}http: server gave HTTP response to HTTPS client`, /uses plain HTTP: .*\n.*--insecure/],
    [
      `${ping}x509: certificate signed by unknown authority`,
      /not trusted: .*\n.*certs\.d\/registry\.example\.org\/ca/,
    ],
    [
      "reading manifest 1: unauthorized: authentication required",
      /requires valid credentials.*\n.*skopeo login registry/,
    ],
    [
      "writing blob: denied: permission_denied: write_package",
      /denies access: .*\n.*log in as a user with access/,
    ],
    ["writing blob: name unknown: no such repository", /has no such repository/],
    ["toomanyrequests: rate limit", /is rate limiting requests/],
    ["something else", /^skopeo failed on registry\.example\.org\/cloud\/it:1: something else$/],
  ] as const)
    assert.match(said(message), expected);
});

test("After a push it is said what to set, and what the registry lacks", () => {
  const registry = "registry.example.org/cloud";
  assert.match(
    afterPush(registry, "prod", [], "").join(),
    /Pulumi\.prod\.yaml, .*images update:\n {2}genestack:imageRegistry: registry\S+cloud$/,
  );
  assert.deepEqual(afterPush(registry, "prod", [], registry), []);
  assert.match(
    afterPush(registry, "prod", ["skyline:2025.1"], registry).join(),
    /lacks skyline:2025\.1.*\n {2}genestack images mirror registry\.example\.org\/cloud --stack prod$/,
  );
});

test("Digests are asked for of what a registry has, and not of what the settings pin", () => {
  const images = [
    `a.org/new:1`,
    `a.org/recorded:1@${digest}`,
    `a.org/pinned:1@${digest}`,
    "genestack.local/here:1",
  ];
  assert.deepEqual(referencesToPin(images, { "a.org/recorded:1": digest }), [
    "a.org/new:1",
    "a.org/recorded:1",
  ]);
  assert.equal(digestsText({ b: "2", a: "1" }), '{\n  "a": "1",\n  "b": "2"\n}\n');
});

test("A stack whose images no registry has cannot record digests", async () => {
  await assert.rejects(
    run("images", "update", "--stack", "aio"),
    /the images of stack "aio" are built locally/,
  );
});

test("Contents are those of images that are built here", async () => {
  await assert.rejects(
    run("images", "contents", "mariadb:11"),
    /does not build an image "mariadb:11".*did you mean "mariadb:11\.8"/,
  );
  await assert.rejects(run("images", "contents"), /missing required argument 'image'/);
});

const status = `Package: libssl3
Status: install ok installed
Architecture: amd64
Version: 3.0.17-1~deb12u2
Description: Secure Sockets Layer toolkit
 Version: no field

Package: gone
Status: deinstall ok config-files
Architecture: amd64
Version: 1:2.0
`;
const metadata = `Metadata-Version: 2.4
Name: oslo.config
Version: 9.4.0
License-Expression: Apache-2.0

Name: no field
`;

test("Packages are read as dpkg, pip and go have them", () => {
  const libssl = { name: "libssl3", version: "3.0.17-1~deb12u2" };
  assert.deepEqual(debianPackages(status), [
    { ...libssl, url: "pkg:deb/debian/libssl3@3.0.17-1~deb12u2?arch=amd64" },
  ]);
  assert.deepEqual(pythonPackage(metadata), {
    ...{ name: "oslo.config", version: "9.4.0", license: "Apache-2.0" },
    url: "pkg:pypi/oslo-config@9.4.0",
  });
  const said = [
    ...["/x/manager: go1.26.0", "\tpath\texample.org/a/cmd", "\tmod\texample.org/own\t(devel)\t"],
    ...[
      "\tdep\texample.org/a\tv1.2.3\th1:x=",
      "\tdep\texample.org/b\tv1.0.0",
      "\t=>\texample.org/c\tv2.0.0+more\th1:y=",
    ],
    "\tbuild\t-trimpath=true",
  ].join("\n");
  assert.deepEqual(
    goModules(said).map(({ url }) => url),
    ["pkg:golang/stdlib@1.26.0", "pkg:golang/example.org/a@v1.2.3", "pkg:golang/example.org/c@v2.0.0%2Bmore"],
  );
});

test("The contents of an image are read from its archive, and nothing else of this machine", async (t) => {
  const folder = mkdtempSync(join(tmpdir(), "genestack-contents-test-"));
  t.after(() => rmSync(folder, { recursive: true }));
  const root = join(folder, "root");
  const write = (file: string, text: string) => {
    mkdirSync(join(root, file, ".."), { recursive: true });
    writeFileSync(join(root, file), text);
  };
  write("var/lib/dpkg/status", status);
  write("var/lib/openstack/lib/python3.11/site-packages/oslo.config-9.4.0.dist-info/METADATA", metadata);
  write("usr/bin/tool", "#!/bin/sh\n");
  symlinkSync(process.execPath, join(root, "usr/bin/node"));
  const layer = join(folder, "layer.tar");
  await execute("tar", ["--create", "--file", layer, "--directory", root, "."]);
  const archive = join(folder, "image.tar");
  await writeArchive(archive, "genestack.local/tiny:1", layer, {});
  const packages = await packagesIn(archive);
  assert.deepEqual(
    packages.map(({ name }) => name),
    ["libssl3", "oslo.config"],
  );
  const document = spdxDocument({ name: "tiny:1", digest }, packages, new Date(0));
  assert.equal(document.creationInfo.created, "1970-01-01T00:00:00Z");
  assert.equal(document.packages.length, 3);
  const ids = document.packages.map(({ SPDXID }) => SPDXID);
  assert.equal(new Set(ids).size, 3);
  assert.deepEqual(
    document.relationships.map(({ relatedSpdxElement }) => relatedSpdxElement),
    ids,
  );
});
