import assert from "node:assert/strict";
import { chmodSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { attempt } from "../../../lib/run";
import { programs } from "./python";

/**
 * Runs dump-databases.sh against clients that know one database, whose tables are others after each of some dumps.
 *
 * @returns how often it dumped, and its exit code; -1 changes for a server that does not answer
 */
async function dumps(changes: number, failures = 0): Promise<{ count: number; code: number }> {
  const folder = mkdtempSync(join(tmpdir(), "genestack-dump-"));
  try {
    const bin = join(folder, "bin");
    mkdirSync(bin);
    const stub = (name: string, script: string) => {
      writeFileSync(join(bin, name), `#!/bin/sh\ncd "${folder}"\n${script}\n`);
      chmodSync(join(bin, name), 0o755);
    };
    writeFileSync(join(folder, "dumps"), "");
    stub(
      "mariadb",
      `[ ${changes} -ge 0 ] || exit 1
case "$*" in
  *information_schema.columns*) n=$(wc -l <dumps); [ "$n" -lt ${changes} ] || n=${changes}; echo "tables $n" ;;
  *data_length*) printf 'keystone\\t1\\n' ;;
  *log_bin*) echo 0 ;;
esac`,
    );
    stub("mariadb-dump", `echo dump >>dumps; [ "$(wc -l <dumps)" -gt ${failures} ]`);
    stub("zstd", "cat >/dev/null");
    const { code } = await attempt("bash", [join(programs, "dump-databases.sh"), folder, "--host=database"], {
      env: { PATH: `${bin}:${process.env.PATH}` },
    });
    return { count: readFileSync(join(folder, "dumps"), "utf8").split("\n").length - 1, code };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

test("Databases are dumped once, and again where an update has changed tables meanwhile", async () => {
  assert.deepEqual(await dumps(0), { count: 1, code: 0 });
  assert.deepEqual(await dumps(1), { count: 2, code: 0 });
  assert.deepEqual(await dumps(2), { count: 3, code: 0 });
});

test("A failed dump is repeated if the schema changed meanwhile, and is an error otherwise", async () => {
  assert.deepEqual(await dumps(1, 1), { count: 2, code: 0 });
  assert.deepEqual(await dumps(0, 1), { count: 1, code: 1 });
  assert.deepEqual(await dumps(1, 2), { count: 2, code: 1 });
});

test("A server that does not answer is an error, and not an empty copy", async () => {
  const { count, code } = await dumps(-1);
  assert.equal(count, 0);
  assert.notEqual(code, 0);
});
