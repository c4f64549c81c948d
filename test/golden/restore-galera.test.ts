import assert from "node:assert/strict";
import { chmodSync, cpSync, mkdirSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { before, describe, test } from "node:test";
import { run } from "../../lib/run";
import { releasedBackup } from "../fixtures/backups/released";
import { unpackImage } from "../support/image-root";
import { programs, python } from "../unit/scripts/python";

const skip = process.getuid!() !== 0 && "needs root";

let observed: Record<string, string>;

/** Downloads and decrypts the backup of 96358fd, as the restore Job does. */
async function fetchReleasedBackup(work: string): Promise<void> {
  const configuration = { cloud: "cloud.example.org", releases: {}, target: { path: releasedBackup.folder } };
  mkdirSync(work);
  writeFileSync(join(work, "backup.json"), JSON.stringify(configuration));
  const script = `import backup_store, restore_points
backup_store.CONFIGURATION = "${work}/backup.json"
restore_points.main("fetch", "latest", "${work}")`;
  const { code, stderr } = await python(["-c", script], {
    PYTHONPATH: programs,
    BACKUP_KEY: releasedBackup.key,
  });
  assert.equal(code, 0, stderr);
}

describe("On three Galera nodes", { skip }, () => {
  before(async () => {
    const root = await unpackImage("mariadb:11.8");
    cpSync(programs, join(root, "programs"), { recursive: true });
    // The copy has the mode of a temporary folder, which the user mysql cannot enter.
    chmodSync(join(root, "programs"), 0o755);
    cpSync(resolve(__dirname, "../fixtures/backups/galera.sh"), join(root, "galera.sh"));
    await fetchReleasedBackup(join(root, "released"));
    const namespaces = ["--net", "--pid", "--fork", "--kill-child", `--mount-proc=${root}/proc`];
    const start =
      'ip link set lo up && exec chroot --userspec=mysql "$0" env -i PATH=/usr/sbin:/usr/bin bash /galera.sh';
    const output = await run("unshare", [...namespaces, "sh", "-c", start, root], { timeout: 600 });
    observed = Object.fromEntries(output.split("\n").map((line) => line.split("=")));
  });

  test("a table of three times wsrep_max_ws_size is backed up and restored, also from an older dump", () => {
    assert.equal(observed.nodes, "3");
    assert.ok(Number(observed.largeBytes) >= 3 * Number(observed.limit));
    assert.match(observed.oneTransaction!, /^ERROR/);
    const onEachNode = Array(3).fill(observed.checksum).join(" ");
    assert.deepEqual([observed.restored, observed.restoredOlder], [onEachNode, onEachNode]);
    assert.equal(observed.dumpTransactions, "0");
  });

  test("a backup of 96358fd is restored with its log", () => {
    assert.equal(observed.released, "dumped,logged");
  });

  test("the version of a schema survives a restore, and changes with a revision or a single column", () => {
    const [saved, restored, ...changed] = observed.versions!.split(" ");
    assert.match(saved!, /^\d+$/);
    assert.equal(restored, saved);
    assert.equal(new Set([saved, ...changed]).size, 3);
  });

  test("a restore reuses no id, and leaves a margin where the table was lost", () => {
    assert.equal(observed.instances, "6001");
    assert.deepEqual([observed.lost, observed.recreated], ["1000004", "1000004"]);
  });

  test("a restore never swaps in what a concurrent one has half loaded", () => {
    assert.equal(observed.afterOvertaken, observed.restored);
    assert.match(observed.overtaken!, /another restore started.*replaced no data/);
  });

  test("the log replays across a new service, a new root password, failed reads and a restore", () => {
    assert.deepEqual([observed.stacks, observed.dumps], ["2", "1"]);
  });

  test("a restore drops what an interrupted one left", () => {
    assert.equal(observed.databases, "nova");
  });

  test("the log gets a new dump once a restore has written its keys", () => {
    assert.deepEqual([observed.dumpsBeforeKeys, observed.dumpsAfterRestore], ["1", "2"]);
  });

  test("a system-versioned table in a database with a name of 55 characters is restored", () => {
    assert.equal(observed.unusual, "7");
  });

  test("the rows that a restore would lose include those of a system-versioned table", () => {
    assert.equal(observed.newRows, `${"a".repeat(55)}\t1`);
  });

  test("the restore test fails where a real restore would", () => {
    assert.equal(observed.restoreTest, "2 databases with 7 tables: loaded and checked");
    assert.match(observed.unrestorable!, /Incorrect database name/);
  });
});
