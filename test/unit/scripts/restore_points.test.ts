import assert from "node:assert/strict";
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, afterEach, before, beforeEach, test } from "node:test";
import { setTimeout } from "node:timers/promises";
import fc from "fast-check";
import { project } from "../../../lib/paths";
import { run, type RunResult } from "../../../lib/run";
import { releasedBackup } from "../../fixtures/backups/released";
import { programs, python, skip } from "./python";
import { SecretServer } from "./secret-server";

const dump = Buffer.from("CREATE DATABASE `keystone`; -- as zstd would have it");
const releases = { keystone: "2024.1" };

let server: SecretServer;
/** Where the restore points lie, and where the program works. */
let folders: { points: string; work: string };
let folder: string;

before(async () => {
  if (!skip) server = await SecretServer.start("barbican-kek");
});
after(() => server?.stop());
beforeEach(() => {
  if (skip) return;
  folder = mkdtempSync(join(tmpdir(), "genestack-points-"));
  folders = { points: join(folder, "points"), work: join(folder, "work") };
  for (const one of Object.values(folders)) mkdirSync(one);
  writeFileSync(join(folders.work, "schemas.tsv"), "keystone\t123\n");
  server.data = { "kek.conf": btoa("the key of all keys") };
});
afterEach(() => {
  if (!skip) rmSync(folder, { recursive: true });
});

interface Options {
  cloud?: string;
  releases?: object;
  target?: { path: string };
  env?: Record<string, string>;
  /** Whether nothing more fits into the volume. */
  full?: boolean;
  /** How many backups fit into the volume. */
  capacity?: number;
  withoutGpg?: boolean;
  /** Lines of Python that stand for a while of waiting; what they raise ends the program. */
  meanwhile?: string;
}

async function restorePoints(
  args: string[],
  { env, full, capacity, withoutGpg, meanwhile, ...configuration }: Options = {},
): Promise<RunResult> {
  const file = join(folder, "backup.json");
  const all = {
    ...{ cloud: "cloud.example.org", releases, keys: ["keystone-gone", "barbican-kek"] },
    ...{ keySecret: "backup-key", target: { path: folders.points }, ...configuration },
  };
  writeFileSync(file, JSON.stringify(all));
  const program = [
    "import keys, time, backup_store, restore_points",
    `keys.kubernetes_api.ACCOUNT = ${JSON.stringify(server.account)}`,
    `backup_store.CONFIGURATION = ${JSON.stringify(file)}`,
    ...(full || capacity
      ? [
          "import errno, os",
          "def fsync(_):",
          `  if len(os.listdir(${JSON.stringify(folders.points)})) > ${capacity ?? 0}:`,
          "    raise OSError(errno.ENOSPC, os.strerror(errno.ENOSPC))",
          "os.fsync = fsync",
        ]
      : []),
    ...(withoutGpg ? ["import shutil", "shutil.which = lambda _: None"] : []),
    ...(meanwhile ? [`def sleep(_):\n${meanwhile.replace(/^/gm, "  ")}`, "time.sleep = sleep"] : []),
    `restore_points.main(*${JSON.stringify(args)})`,
  ];
  return python(["-c", program.join("\n")], {
    PYTHONPATH: programs,
    KUBERNETES_SERVICE_HOST: "127.0.0.1",
    KUBERNETES_SERVICE_PORT: `${server.port}`,
    BACKUP_KEY: "the operator's",
    ...env,
  });
}

/** Saves a dump that was taken some days ago. */
async function save(env: Record<string, string> = {}, days = 0, why = "by hand"): Promise<string> {
  const taken = new Date(Date.now() - days * 86_400_000);
  writeFileSync(join(folders.work, "databases.tsv"), "keystone\t1024\nnova_api\t4096\n");
  utimesSync(join(folders.work, "databases.tsv"), taken, taken);
  writeFileSync(join(folders.work, "databases.sql.zst"), dump);
  const { code, stdout, stderr } = await restorePoints(["save", folders.work, why], { env });
  assert.equal(code, 0, stderr);
  const [, point] = /^(\d{8}T\d{6}Z): 2 databases and 1 Secrets in /.exec(stdout) ?? [];
  assert.ok(point, stdout);
  return point;
}

const fetchPoint = (point: string, options?: Options) =>
  restorePoints(["fetch", point, folders.work], options);

test("what was saved comes back, keys included", { skip }, async () => {
  const point = await save();
  server.data = { "kek.conf": btoa("another one"), more: btoa("since then") };
  const fetched = await fetchPoint("latest");
  assert.deepEqual([fetched.code, fetched.stdout], [0, `${point}: verified\n`], fetched.stderr);
  assert.deepEqual(readFileSync(join(folders.work, "databases.sql.zst")), dump);
  const finished = await restorePoints(["finish", folders.work]);
  assert.equal(finished.code, 0, finished.stderr);
  assert.deepEqual(server.data, { "kek.conf": btoa("the key of all keys"), more: btoa("since then") });
});

test("A deleted key outlives the retention, and a damaged copy of it", { skip }, async () => {
  const keys = server.data;
  const retention = { KEEP_POINTS: "1", KEEP_DAYS: "1" };
  await save({}, 9);
  writeFileSync(join(folders.points, await save({}, 8), "keys.json.enc"), "damaged");
  server.data = undefined;

  await save(retention, 7);
  const point = await save(retention);

  assert.deepEqual(
    readdirSync(folders.points).filter((name) => name !== "tables"),
    [point],
  );
  assert.equal((await fetchPoint("latest")).code, 0);
  assert.equal((await restorePoints(["finish", folders.work])).code, 0);
  assert.deepEqual(server.data, keys);
});

test("one service's data comes back with its own keys, and the others keep theirs", { skip }, async () => {
  const point = await save();
  server.data = { "kek.conf": btoa("a newer one") };
  const fetched = await restorePoints(["fetch", point, folders.work, "keystone"]);
  assert.equal(fetched.code, 0, fetched.stderr);
  assert.equal((await restorePoints(["finish", folders.work])).stdout, "");
  assert.deepEqual(server.data, { "kek.conf": btoa("a newer one") });
  const { stderr } = await restorePoints(["fetch", point, folders.work, "keystone", "barbican"]);
  assert.match(stderr, /has no database for barbican\n {2}fix: choose a newer one/);
});

test("the latest is not what was saved for the sake of a restore", { skip }, async () => {
  assert.match((await fetchPoint("latest")).stderr, /there is no backup yet\n {2}fix: genestack backup/);
  const point = await save();
  writeFileSync(join(folders.work, "databases.tsv"), "keystone\t1024\n");
  const before = async () => {
    writeFileSync(join(folders.work, "databases.sql.zst"), dump);
    await restorePoints(["before", folders.work, "latest at 20261222T093000Z"]);
    return JSON.parse((await restorePoints(["list"])).stdout.split("\n")[0]!);
  };
  writeFileSync(join(folders.work, "restores"), "20261221T011500Z\n");
  assert.equal((await before()).why, "before the restore of latest at 20261222T093000Z");
  assert.equal((await fetchPoint("latest")).stdout, `${point}: verified\n`);
  // The setting stays, and the restore has ended.
  writeFileSync(join(folders.work, "restores"), "20261221T011500Z\nlatest at 20261222T093000Z\n");
  const { name, why } = await before();
  assert.equal(why, "before an update");
  assert.equal((await fetchPoint("latest")).stdout, `${name}: verified\n`);
});

test("the commands of the manual read a backup, which says nothing without the key", { skip }, async () => {
  const backup = join(folders.points, await save());
  assert.ok(!readFileSync(join(backup, "databases.sql.zst.enc")).includes("CREATE"));
  const manual = readFileSync(join(project, "docs/operate/backups.md"), "utf8");
  const [commands] = /^passphrase\(\) [^]*?^decrypt\(\) .*/m.exec(manual)!;
  writeFileSync(join(backup, "KEY"), "the operator's");
  const script = `${commands}\ndecrypt databases.sql.zst.enc`;
  assert.equal(
    await run("sh", ["-euc", script], { cwd: backup, env: { GNUPGHOME: folder } }),
    dump.toString(),
  );
});

test("an old backup under a later name is not taken for the latest", { skip }, async () => {
  const [old, latest] = [await save({}, 2), await save({}, 1)];
  cpSync(join(folders.points, old), join(folders.points, "20991231T000000Z"), { recursive: true });
  const { code, stderr } = await fetchPoint("latest");
  assert.equal(code, 1);
  assert.match(stderr, RegExp(`20991231T000000Z is damaged: .*\n  fix: restore ${latest}`));
});

test("an image without gpg still takes backups, and says what it lacks", { skip }, async () => {
  const point = await save();
  writeFileSync(join(folders.work, "databases.sql.zst"), dump);
  const saved = await restorePoints(["save", folders.work, "by hand"], { withoutGpg: true });
  assert.match(saved.stderr, /fewer than 32 characters[^]*encrypting with OpenSSL/);
  assert.equal((await fetchPoint("latest")).code, 0);
  assert.deepEqual(readFileSync(join(folders.work, "databases.sql.zst")), dump);
  assert.match((await fetchPoint(point, { withoutGpg: true })).stderr, /has no gpg\n {2}fix: rebuild/);
});

test(
  "a backup of 96358fd is listed beside new ones, and fetched with its log and keys",
  { skip },
  async () => {
    cpSync(releasedBackup.folder, folders.points, { recursive: true });
    const options = { env: { BACKUP_KEY: releasedBackup.key } };
    const point = await save(options.env);
    const listed = (await restorePoints(["list"], options)).stdout
      .trim()
      .split("\n")
      .map((line) => JSON.parse(line));
    assert.deepEqual(listed.map(({ name }) => name).sort(), [point, releasedBackup.name].sort());
    const { until } = listed.find(({ name }) => name === releasedBackup.name);

    const fetched = await fetchPoint(until, options);
    assert.equal(fetched.code, 0, fetched.stderr);
    for (const file of ["databases.sql.zst", "log.sql.zst"])
      assert.equal(
        readFileSync(join(folders.work, file)).readUInt32LE(),
        0xfd2fb528,
        `${file} is no zstd frame`,
      );
    server.data = {};
    await restorePoints(["finish", folders.work]);
    assert.deepEqual(server.data, kekFile("fixture"));
  },
);

test("the list says of each what it is, the newest first", { skip }, async () => {
  const old = await save({}, 1);
  const point = await save();
  const { stdout } = await restorePoints(["list"]);
  const points = stdout
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line));
  assert.deepEqual(
    points.map(({ name }) => name),
    [point, old],
  );
  const { cloud, why, databases, schemas, origin } = points[0];
  assert.deepEqual([schemas, origin], [{ keystone: "123" }, "uid-of-barbican-kek"]);
  assert.deepEqual(
    { cloud, why, databases, releases: points[0].releases },
    {
      ...{ cloud: "cloud.example.org", why: "by hand", releases },
      databases: { keystone: 1024, nova_api: 4096 },
    },
  );
});

test("a byte that is another one, or missing, is found wherever it is", { skip }, async () => {
  const point = await save();
  const folder = join(folders.points, point);
  const files = readdirSync(folder).sort();
  assert.deepEqual(files, ["databases.sql.zst.enc", "keys.json.enc", "point.json"]);
  await fc.assert(
    fc.asyncProperty(
      fc.constantFrom(...files),
      fc.double({ min: 0, max: 1, maxExcluded: true, noNaN: true }),
      fc.boolean(),
      async (name, where, isCut) => {
        const file = join(folder, name);
        const good = readFileSync(file);
        const at = Math.floor(where * good.length);
        const bad = Buffer.from(good);
        bad[at]! ^= 1;
        writeFileSync(file, isCut ? good.subarray(0, at) : bad);
        const { code, stderr } = await fetchPoint(point);
        writeFileSync(file, good);
        assert.equal(code, 1);
        assert.match(stderr, /is damaged: .* failed verification\n {2}fix: |encrypted with another key/);
      },
    ),
    { seed: 23, numRuns: 20 },
  );
  assert.equal((await fetchPoint(point)).code, 0);
});

test("what this cloud cannot use is refused, with the way to use it", { skip }, async () => {
  const point = await save();
  const refused = async (options: Options, reason: RegExp) => {
    const { code, stderr } = await fetchPoint(point, options);
    assert.equal(code, 1);
    assert.match(stderr, reason);
  };
  await refused(
    { env: { BACKUP_KEY: "mine" } },
    /with another key\n {2}fix: put its original key in the Secret backup-key/,
  );
  await refused({ cloud: "other.example.org" }, /belongs to the cloud cloud\.example\.org, not to other/);
  const older = { keystone: "2023.2" };
  await refused({ releases: older }, /newer releases\n {2}fix: set genestack:keystone\.release to 2024\.1/);
  const newer = { keystone: "2025.1", nova: older.keystone };
  assert.equal((await fetchPoint(point, { releases: newer })).code, 0);
  const { stderr } = await fetchPoint("20200101T000000Z");
  assert.match(stderr, new RegExp(`backup 2020.* does not exist\n  fix: choose one of ${point}`));
});

test("old restore points go, but for the newest; so does what was never finished", { skip }, async () => {
  const [oldest, old] = [await save({}, 40), await save({}, 30)];
  const unfinished = await save({}, 2);
  rmSync(join(folders.points, unfinished, "point.json"));
  mkdirSync(join(folders.points, "lost+found"));
  const keep = { KEEP_DAYS: "14" };
  const points = () => readdirSync(folders.points).sort();
  const first = await save({ ...keep, KEEP_POINTS: "3" });
  assert.deepEqual(points(), [oldest, old, first, "lost+found"].sort());
  const second = await save({ ...keep, KEEP_POINTS: "1" });
  assert.deepEqual(points(), [first, second, "lost+found"].sort());
});

test("what was saved before an update is of the releases before it", { skip }, async () => {
  const before = async (release: string) => {
    const releases = { keystone: release };
    writeFileSync(join(folders.work, "databases.tsv"), "keystone\t1024\n");
    writeFileSync(join(folders.work, "databases.sql.zst"), dump);
    const { code, stderr } = await restorePoints(["before", folders.work], { releases });
    assert.equal(code, 0, stderr);
    const { stdout } = await restorePoints(["list"]);
    return JSON.parse(stdout.split("\n")[0]!).releases.keystone;
  };
  assert.equal(await before("2024.1"), "2024.1");
  assert.equal(await before("2025.1"), "2024.1");
  assert.equal(await before("2025.1"), "2025.1");
});

test(
  "During a rollback, backups have the newer release until the restore has finished",
  { skip },
  async () => {
    const label = async () => {
      await save();
      return JSON.parse((await restorePoints(["list"])).stdout.split("\n")[0]!).releases.keystone;
    };
    const succeed = async (args, options?) => {
      writeFileSync(join(folders.work, "databases.sql.zst"), dump);
      const { code, stderr } = await restorePoints(args, options);
      assert.equal(code, 0, stderr);
    };
    const point = await save();
    await succeed(["before", folders.work], { releases: { keystone: "2025.1" } });
    writeFileSync(join(folders.work, "restores"), "");

    await succeed(["before", folders.work, point]);
    assert.equal(await label(), "2025.1");

    await succeed(["fetch", point, folders.work]);
    await succeed(["finish", folders.work]);
    assert.equal(await label(), "2024.1");
  },
);

test("a volume that is full or away is named with a way out, and keeps what it had", { skip }, async () => {
  const point = await save();
  const target = { path: "/dev/full" };
  for (const [options, reason] of [
    [{ target }, /Not a directory: .*\n {2}fix: check genestack:backup\.target/],
    [
      { target: { path: folders.points }, full: true },
      /No space left .*\n {2}fix: .* larger size; or keep fewer/,
    ],
  ] as const) {
    writeFileSync(join(folders.work, "databases.tsv"), "keystone\t1024\n");
    writeFileSync(join(folders.work, "databases.sql.zst"), dump);
    const { code, stderr } = await restorePoints(["save", folders.work, "by hand"], options);
    assert.equal(code, 1);
    assert.match(stderr, reason);
  }
  assert.deepEqual(readdirSync(folders.points), [point]);
});

test(
  "A full volume is pruned to make room, but keeps its three newest backups unless the retention is lower",
  { skip },
  async () => {
    const old = [await save({}, 30), await save({}, 20), await save({}, 10)];
    const points = () => readdirSync(folders.points).sort();
    const saveKeeping = (points: number) => {
      writeFileSync(join(folders.work, "databases.tsv"), "keystone\t1024\n");
      writeFileSync(join(folders.work, "databases.sql.zst"), dump);
      const env = { KEEP_POINTS: `${points}`, KEEP_DAYS: "1" };
      return restorePoints(["save", folders.work, "by hand"], { env, capacity: 3 });
    };
    assert.match((await saveKeeping(3)).stderr, /No space left/);
    assert.deepEqual(points(), old);

    const { code, stderr } = await saveKeeping(2);
    assert.equal(code, 0, stderr);
    const [kept, added, ...others] = points();
    assert.deepEqual([kept, others], [old[2], []]);
    assert.ok(added! > kept!);
  },
);

test(
  "A full volume loses its oldest backups before they expire, and only as many as needed",
  { skip },
  async () => {
    const old = [];
    for (const days of [5, 4, 3, 2, 1]) old.push(await save({}, days));
    writeFileSync(join(folders.work, "databases.tsv"), "keystone\t1024\n");
    writeFileSync(join(folders.work, "databases.sql.zst"), dump);
    const env = { KEEP_POINTS: "14", KEEP_DAYS: "14" };

    const { code, stderr } = await restorePoints(["save", folders.work, "by hand"], { env, capacity: 5 });

    assert.equal(code, 0, stderr);
    assert.match(stderr, /the backup volume is full/);
    assert.deepEqual(readdirSync(folders.points).sort().slice(0, -1), old.slice(1));
  },
);

/** Writes a dump and parts of its log, as follow-databases.sh does. */
function writeCopy(name: string, parts: Record<string, string>): string {
  const copy = join(folders.work, name);
  mkdirSync(copy);
  writeFileSync(join(copy, "databases.tsv"), "keystone\t1024\n");
  writeFileSync(join(copy, "databases.sql.zst"), dump);
  writeFileSync(join(copy, "schemas.tsv"), "keystone\t123\n");
  writeFileSync(join(copy, "read"), "");
  writeFileSync(join(folders.work, "saved"), "");
  utimesSync(join(folders.work, "saved"), 0, 0);
  for (const [part, content] of Object.entries(parts)) writeFileSync(join(copy, `${part}.sql.zst`), content);
  return copy;
}

/** Runs the uploader until it has had two rounds after the upload of a dump. */
async function upload(options: Options = {}): Promise<RunResult> {
  const meanwhile = `import sys
follower = sys._getframe(1).f_locals["follower"]
follower.upload and follower.upload.result()
sleep.rounds = getattr(sleep, "rounds", 0) + 1
if sleep.rounds == 3: sys.exit()`;
  const result = await restorePoints(["follow", folders.work], { ...options, meanwhile });
  assert.equal(result.code, 0, result.stderr);
  return result;
}

async function follow(parts: Record<string, string>): Promise<string> {
  writeCopy("20261222T090000Z", parts);
  return /^(\S+): 1 databases/m.exec((await upload()).stdout)![1]!;
}

/** A time in the format of a backup's name. */
const timeIn = (milliseconds: number): string =>
  new Date(Date.now() + milliseconds).toISOString().replace(/[-:]|\.\d+/g, "");

/** Names for the parts of a log that begins now, one for each minute. */
const partNames = (count: number): string[] =>
  Array.from({ length: count }, (_, index) => {
    const time = timeIn(60_000 * (index + 1));
    return `${`${index + 1}`.padStart(6, "0")}-${time}`;
  });
const timeOf = (part: string) => part.split("-")[1]!;

test("a log leads to any moment since its restore point", { skip }, async () => {
  const parts = partNames(3);
  const point = await follow(Object.fromEntries(parts.map((name, index) => [name, `changes ${index} `])));
  const fetched = async (asked: string) => {
    const { code, stderr } = await fetchPoint(asked);
    assert.equal(code, 0, stderr);
    assert.deepEqual(readFileSync(join(folders.work, "databases.sql.zst")), dump);
    const log = join(folders.work, "log.sql.zst");
    if (!existsSync(log)) return undefined;
    const text = readFileSync(log, "utf8");
    rmSync(log);
    assert.equal(readFileSync(join(folders.work, "log-end"), "utf8"), asked);
    return text;
  };
  assert.equal(await fetched("latest"), "changes 0 changes 1 changes 2 ");
  assert.equal(await fetched(timeOf(parts[1]!)), "changes 0 changes 1 ");
  const shortlyAfter = `${timeOf(parts[0]!)}+`;
  assert.equal(await fetched(shortlyAfter), "changes 0 changes 1 ");
  assert.equal(await fetched(point), undefined);
  const later = await fetchPoint("20991231T000000Z");
  assert.match(later.stderr, new RegExp(`backup 2099.* does not exist\n  fix: choose one of ${point}`));
  const { stdout } = await restorePoints(["list"]);
  assert.equal(JSON.parse(stdout).until, timeOf(parts[2]!));
});

test("a part of a log that is missing, or another one, is found", { skip }, async () => {
  const point = await follow(Object.fromEntries(partNames(3).map((name) => [name, "changes"])));
  const log = join(folders.points, "log", point);
  const files = readdirSync(log).sort();
  const refused = async (part: number) => {
    const { code, stderr } = await fetchPoint("latest");
    assert.equal(code, 1);
    assert.match(stderr, new RegExp(`${point} is damaged: part ${part} of its log failed verification`));
  };
  const second = join(log, files[1]!);
  const good = readFileSync(second);
  writeFileSync(second, "changed!");
  await refused(2);
  rmSync(second);
  await refused(2);
  writeFileSync(second, good);
  assert.equal((await fetchPoint("latest")).code, 0);
});

const kekFile = (...keks: string[]) => ({
  "kek.conf": btoa(`[simple_crypto_plugin]\n${keks.map((kek) => `kek = ${kek}\n`).join("")}`),
});

test("a log continues across a key rotation, and restores the new key too", { skip }, async () => {
  server.data = kekFile("old");
  const point = await follow({ [partNames(1)[0]!]: "changes" });
  server.data = kekFile("new");
  await upload();
  assert.deepEqual(readdirSync(folders.points).sort(), [point, "log"]);
  server.data = {};
  assert.equal((await fetchPoint("latest")).code, 0);
  await restorePoints(["finish", folders.work]);
  assert.deepEqual(server.data, kekFile("old", "new"));
});

test(
  "a log survives an outage of the store, during which it is not reported as saved",
  { skip },
  async () => {
    const [first, second] = partNames(2);
    const point = await follow({ [first!]: "before " });
    const saved = join(folders.work, "saved");
    utimesSync(saved, 0, 0);
    writeFileSync(join(folders.work, "20261222T090000Z", `${second}.sql.zst`), "during");
    const { stderr } = await upload({ target: { path: "/dev/full" } });
    assert.match(stderr, /Cannot upload the log, will retry/);
    assert.equal(statSync(saved).mtimeMs, 0);
    await upload();
    assert.ok(statSync(saved).mtimeMs > 0);
    assert.match((await fetchPoint("latest")).stdout, RegExp(`^${point}`));
    assert.equal(readFileSync(join(folders.work, "log.sql.zst"), "utf8"), "before during");
  },
);

test("a log ends only once the next dump is in the store", { skip }, async () => {
  await follow({});
  const copies = () => readdirSync(folders.work).filter((name) => name.endsWith("Z"));
  const dumpFile = join(writeCopy("20261223T090000Z", {}), "databases.sql.zst");
  rmSync(dumpFile);
  assert.match((await upload()).stderr, /Cannot upload the dump, will retry/);
  assert.equal(copies().length, 2);
  writeFileSync(dumpFile, dump);
  await upload();
  assert.deepEqual(copies(), ["20261223T090000Z"]);
});

test("Retention keeps the backup of the current log, but not of an earlier log", { skip }, async () => {
  const [first, second] = partNames(2);
  const earlier = await follow({});
  const copy = writeCopy("20261223T090000Z", { [first!]: "before " });
  await upload();
  // A name that is taken moves a backup up to a second into the future, where it has no age yet.
  await setTimeout(1000);
  await save({ KEEP_POINTS: "1", KEEP_DAYS: "0" });
  writeFileSync(join(copy, `${second}.sql.zst`), "after");
  await upload();

  const { code, stderr } = await fetchPoint(timeOf(second!));
  assert.equal(code, 0, stderr);
  assert.equal(readFileSync(join(folders.work, "log.sql.zst"), "utf8"), "before after");
  assert.ok(!existsSync(join(folders.points, earlier)));
});

test("A restored backup is kept as long as the backup taken before its restore", { skip }, async () => {
  await save({}, 60, "to begin the log");
  const withLog = await save({}, 50, "to begin the log");
  await save({}, 45);
  const named = await save({}, 40);
  const current = await save({}, 30, "to begin the log");
  const moment = timeIn(-44 * 86_400_000);
  const before = [
    await save({}, 10, `before the restore of ${named} at 20261222T093000Z`),
    await save({}, 5, `before the restore of ${moment}`),
  ];
  const points = () => readdirSync(folders.points).sort();

  const first = await save({ KEEP_POINTS: "1", KEEP_DAYS: "14" });
  assert.deepEqual(points(), [withLog, named, current, ...before, first].sort());
  const second = await save({ KEEP_POINTS: "1", KEEP_DAYS: "7" });
  assert.deepEqual(points(), [withLog, current, before[1], first, second].sort());
});

test("unreadable backups are listed as such, and hide no other", { skip }, async () => {
  const cut = await save({}, 3);
  writeFileSync(join(folders.points, cut, "point.json"), "{");
  const foreign = await save({ BACKUP_KEY: "another" }, 2);
  const good = await save({}, 1);
  const { code, stdout } = await restorePoints(["list"]);
  const [first, ...others] = stdout
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line));
  assert.deepEqual([code, first.name, first.why], [0, good, "by hand"]);
  assert.deepEqual(others, [
    { name: foreign, unreadable: `backup ${foreign} was encrypted with another key` },
    { name: cut, unreadable: `backup ${cut} is damaged: point.json failed verification` },
  ]);
  await save({ BACKUP_KEY: "another" });
  assert.match((await fetchPoint("latest")).stdout, RegExp(`^${good}`));
  writeFileSync(join(folders.points, await save(), "point.json"), "{");
  assert.match((await fetchPoint("latest")).stderr, RegExp(`is damaged: .*\n  fix: restore ${good}`));
});

test("the backups of another domain are not offered", { skip }, async () => {
  const name = await save();
  const { stdout } = await restorePoints(["list"], { cloud: "other.example.org" });
  assert.deepEqual(JSON.parse(stdout), { name, unreadable: "it belongs to the cloud cloud.example.org" });
});

test("retention leaves the backups of another key", { skip }, async () => {
  const foreign = await save({ BACKUP_KEY: "another" }, 30);
  const own = await save({ KEEP_POINTS: "1", KEEP_DAYS: "0" });
  assert.deepEqual(readdirSync(folders.points).sort(), [foreign, own]);
});

test(
  "clouds that share a store record their own releases; one alone reads the common record",
  { skip },
  async () => {
    const before = async (cloud: string, keystone: string) => {
      writeFileSync(join(folders.work, "databases.tsv"), "keystone\t1024\n");
      writeFileSync(join(folders.work, "databases.sql.zst"), dump);
      await restorePoints(["before", folders.work], { cloud, releases: { keystone } });
      return JSON.parse((await restorePoints(["list"], { cloud })).stdout.split("\n")[0]!).releases.keystone;
    };
    await before("a", "2025.1");
    // As an earlier version writes it.
    writeFileSync(join(folders.points, "tables/releases.json"), JSON.stringify(releases));
    assert.equal(await before("a", "2024.1"), "2024.1");
    await before("b", "2025.1");
    assert.equal(await before("a", "2025.1"), "2024.1");
  },
);

test("a cloud without databases has nothing to save", { skip }, async () => {
  writeFileSync(join(folders.work, "databases.tsv"), "");
  const { code, stdout } = await restorePoints(["save", folders.work, "before an update"]);
  assert.deepEqual([code, stdout], [0, "there are no databases to back up yet\n"]);
  assert.deepEqual(readdirSync(folders.points), []);
});
