import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { project } from "../../lib/paths";
import { run } from "../../lib/run";

function folderWith(context: TestContext, files: Record<string, string>) {
  const folder = mkdtempSync(join(tmpdir(), "genestack-workstation-"));
  context.after(() => rmSync(folder, { recursive: true }));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text, { mode: 0o755 });
  return folder;
}

const own = (file: string) => readFileSync(join(project, file), "utf8");

test("npx runs a checkout's command without building the package", async (context) => {
  const { name, version, scripts } = JSON.parse(own("package.json"));
  // The build would fail here, because it has no sources.
  const cwd = folderWith(context, {
    "package.json": JSON.stringify({ name, version, scripts, bin: { genestack: "command" } }),
    command: "#!/bin/sh\necho started\n",
  });
  const env = { npm_config_cache: folderWith(context, {}) };
  assert.equal(await run("npx", ["--offline", "genestack"], { cwd, env }), "started\n");
});

test("Git checks scripts out with LF, even where it is set to CRLF", async (context) => {
  const cwd = folderWith(context, { ".gitattributes": own(".gitattributes"), "start.sh": "true\n" });
  const git = (...args: string[]) => run("git", ["-c", "core.autocrlf=true", ...args], { cwd });
  await git("init");
  await git("add", ".");
  await git("checkout-index", "--prefix=copy/", "start.sh");
  assert.equal(readFileSync(join(cwd, "copy/start.sh"), "utf8"), "true\n");
});

test("A skopeo on PATH is enough, also without Debian's tools", async (context) => {
  const env = { PATH: folderWith(context, { skopeo: "#!/bin/sh\n" }) };
  assert.equal(await run("/bin/sh", [join(project, "lib/prerequisites.sh"), "registry"], { env }), "");
});
