import assert from "node:assert/strict";
import { cpSync, mkdirSync, mkdtempSync, readdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { after, before, describe, test } from "node:test";
import { run } from "../../local/run";
import { builtFile } from "../fixtures/backups/built";
import { programs } from "../unit/openstack/programs/python";

const image = builtFile("image-mariadb-11.8", "image.tar");
const skip =
  (!image || process.getuid!() !== 0) && "needs root and the MariaDB image, which `make up` builds";

let folder: string;
let observed: Record<string, string>;

/** The image has one layer, which is its largest blob. */
async function unpackImage(): Promise<string> {
  await run("tar", ["--extract", "--file", image!], { cwd: folder });
  const blobs = readdirSync(join(folder, "blobs/sha256")).map((name) => join(folder, "blobs/sha256", name));
  const [layer] = blobs.sort((a, b) => statSync(b).size - statSync(a).size);
  const root = join(folder, "root");
  mkdirSync(root);
  await run("tar", ["--extract", "--file", layer!], { cwd: root });
  return root;
}

describe("On a Galera node", { skip }, () => {
  before(async () => {
    folder = mkdtempSync(join(tmpdir(), "genestack-galera-"));
    const root = await unpackImage();
    writeFileSync(join(root, "etc/hosts"), "127.0.0.1 localhost\n");
    cpSync(programs, join(root, "programs"), { recursive: true });
    cpSync(resolve(__dirname, "../fixtures/backups/galera.sh"), join(root, "galera.sh"));
    const namespaces = ["--net", "--pid", "--fork", "--kill-child", `--mount-proc=${root}/proc`];
    const start =
      'ip link set lo up && exec chroot --userspec=mysql "$0" env -i PATH=/usr/sbin:/usr/bin bash /galera.sh';
    const output = await run("unshare", [...namespaces, "sh", "-c", start, root], { timeout: 300 });
    observed = Object.fromEntries(output.split("\n").map((line) => line.split("=")));
  });
  after(() => rmSync(folder, { recursive: true }));

  test("a table of three times wsrep_max_ws_size is restored, also from an older dump", () => {
    assert.equal(observed.largeRows, "1200");
    assert.equal(observed.dumpTransactions, "0");
  });

  test("a restore reuses no id, and leaves a margin where the table was lost", () => {
    assert.equal(observed.instances, "6001");
    assert.deepEqual([observed.lost, observed.recreated], ["1000004", "1000004"]);
  });

  test("the log replays across a new service, a new root password and failed reads", () => {
    assert.deepEqual([observed.stacks, observed.dumps], ["2", "1"]);
  });

  test("the restore test fails where a real restore would", () => {
    assert.equal(observed.restoreTest, "2 databases with 6 tables: loaded and checked");
    assert.match(observed.unrestorable!, /Incorrect database name/);
  });
});
