import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { attempt } from "../../../lib/run";
import { programs } from "./python";

const refused = "ERROR 2002 (HY000): Can't connect to server on 'database' (115)";

/** Runs a script against a client whose first calls fail with these errors. */
async function connect([script, ...args]: string[], errors: string[], deadline = 60) {
  const folder = mkdtempSync(join(tmpdir(), "genestack-wait-"));
  try {
    writeFileSync(join(folder, "errors"), errors.map((error) => `${error}\n`).join(""));
    const client = `#!/bin/sh
echo call >>calls
error=$(sed -n "$(wc -l <calls)p" errors)
[ -z "$error" ] || { echo "$error" >&2; exit 1; }`;
    writeFileSync(join(folder, "mariadb"), client, { mode: 0o755 });
    const { code, stdout, stderr } = await attempt("bash", [join(programs, script!), ...args], {
      cwd: folder,
      env: { PATH: `${folder}:${process.env.PATH}`, CONNECT_DEADLINE_SECONDS: `${deadline}` },
    });
    const calls = readFileSync(join(folder, "calls"), "utf8").trim().split("\n").length;
    return { code, output: stdout + stderr, calls };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

const wait = ["wait-for-database.sh", "--host=database"];

test("Refused and dropped connections are retried silently", async () => {
  const dropped = "ERROR 2013 (HY000): Lost connection to server at 'handshake'";
  assert.deepEqual(await connect(wait, [refused, dropped]), { code: 0, output: "", calls: 3 });
});

test("A wrong password fails at once", async () => {
  const { code, output, calls } = await connect(wait, [
    "ERROR 1045 (28000): Access denied for user 'backup'",
  ]);
  assert.deepEqual([code, calls], [1, 1]);
  assert.match(output, /database:3306: ERROR 1045/);
});

for (const command of [
  ["dump-databases.sh", "work", "--host=database"],
  ["follow-databases.sh", "work", "--host=database"],
  ["count-rows.sh", "20261222T093000Z", "--host=database"],
  ["restore-state.sh", "--host=database", "check", "latest", "finished"],
  ["restore-databases.sh", "--host=database", "work", "latest"],
])
  test(`${command[0]} names the address and the likely cause at the deadline`, async () => {
    const { code, output } = await connect(command, [refused], 0);
    assert.equal(code, 1);
    assert.match(output, /^Cannot connect to MariaDB at database:3306 after 0 s: ERROR 2002.*NetworkPolicy/s);
  });
