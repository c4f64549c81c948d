import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { createHash, randomUUID } from "node:crypto";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { createServer, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { after, test, type TestContext } from "node:test";
import type { Release } from "../../../images/tools/download";

const home = mkdtempSync(join(tmpdir(), "genestack-download-"));
// Go's own cache stays where it is.
process.env.GOCACHE = execFileSync("go", ["env", "GOCACHE"], { encoding: "utf8" }).trim();
// Before lib/paths is loaded.
process.env.XDG_CACHE_HOME = home;
delete process.env.GENESTACK_FROM_SOURCE;
after(() => rmSync(home, { recursive: true, force: true }));

function archiveOf(script: string, name = "tool"): Buffer {
  const folder = mkdtempSync(join(home, "archive-"));
  mkdirSync(join(folder, "release", "bin"), { recursive: true });
  writeFileSync(join(folder, "release", "bin", name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  return execFileSync("tar", ["--create", "--gzip", "--directory", folder, "release"]);
}

const official = archiveOf("echo official");
const digest = (content: Buffer, algorithm = "sha256") => createHash(algorithm).update(content).digest("hex");

/** Starts a download server on this machine. */
async function serve(context: TestContext, respond: (response: ServerResponse) => void, checksum: string) {
  const server = createServer((_, response) => respond(response)).listen(0, "127.0.0.1");
  await once(server, "listening");
  const stop = () => {
    server.close();
    server.closeAllConnections();
  };
  context.after(stop);
  const release: Release = {
    name: `tool-${randomUUID()}`,
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/tool.tar.gz`,
    checksum,
    folder: "release/bin",
    files: ["tool"],
    probe: ["tool"],
  };
  return { release, stop };
}

const source = join(home, "source");
mkdirSync(source);
writeFileSync(join(source, "go.mod"), "module example.org/tool\n\ngo 1.26\n");
writeFileSync(join(source, "main.go"), 'package main\n\nfunc main() { println("built") }\n');

/** Runs the executable that `make up` would use. */
async function outputOf(release: Release): Promise<string> {
  const { project } = await import("../../../lib/paths");
  const { obtain } = await import("../../../images/tools/obtain");
  const program = { name: release.name, module: relative(project, source), package: "." };
  const path = await obtain("tool", release, program);
  return execFileSync("sh", ["-c", '"$0" 2>&1', path], { encoding: "utf8" }).trim();
}

for (const algorithm of ["sha256", "sha512"])
  test(`An official binary with the right ${algorithm} is used, and then comes from the cache`, async (context) => {
    const { release, stop } = await serve(context, (it) => it.end(official), digest(official, algorithm));
    assert.equal(await outputOf(release), "official");
    stop();
    assert.equal(await outputOf(release), "official");
  });

const broken = archiveOf("exit 1");
const incomplete = archiveOf("echo official", "other");

function cutOff(response: ServerResponse): void {
  response.setHeader("content-length", official.length);
  response.write(official.subarray(0, 20), () => response.destroy());
}

const failures: [string, (response: ServerResponse) => void, Buffer][] = [
  ["a wrong checksum", (it) => it.end(archiveOf("echo forged")), official],
  ["status 404", (it) => it.writeHead(404).end(), official],
  ["a download that is cut off", cutOff, official],
  ["a server that never answers", () => {}, official],
  ["an archive without the executable", (it) => it.end(incomplete), incomplete],
  ["an executable that does not run", (it) => it.end(broken), broken],
];

for (const [what, respond, expected] of failures)
  test(`After ${what}, the tool is built and no download stays in the cache`, async (context) => {
    const { release } = await serve(context, respond, digest(expected));
    assert.equal(await outputOf(release), "built");
    const entries = readdirSync(join(home, "genestack"));
    assert.deepEqual(
      entries.filter((entry) => entry.startsWith(`${release.name}-official`)),
      [],
    );
  });

test("GENESTACK_FROM_SOURCE builds what could be downloaded", async (context) => {
  const { release } = await serve(context, (it) => it.end(official), digest(official));
  process.env.GENESTACK_FROM_SOURCE = "1";
  context.after(() => delete process.env.GENESTACK_FROM_SOURCE);
  assert.equal(await outputOf(release), "built");
});
