import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { run } from "../../../lib/run";
import { programs } from "./python";

test("The agent trusts the public CAs and the gateway's, or its own store if there is no ca.crt", async (context) => {
  const folder = mkdtempSync(join(tmpdir(), "agent-ca-"));
  context.after(() => rmSync(folder, { recursive: true }));
  const file = (name: string) => join(folder, name);
  writeFileSync(file("public"), "PUBLIC");
  writeFileSync(file("python"), `#!/bin/sh\necho ${file("public")}\n`, { mode: 0o755 });
  const conductor = ["sh", "-c", 'cat "${OS_AGENT__API_CA_FILE-/dev/null}"'];
  const script = join(programs, "ironic-agent-ca.sh");
  const trusted = () => run("sh", [script, file("ca.crt"), file("bundle"), file("python"), ...conductor]);
  assert.equal(await trusted(), "");
  writeFileSync(file("ca.crt"), "PRIVATE");
  assert.equal(await trusted(), "PUBLIC\nPRIVATE");
});
