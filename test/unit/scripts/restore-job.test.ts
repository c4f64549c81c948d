import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer, type AddressInfo, type Server } from "node:net";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { afterEach, beforeEach, describe, test } from "node:test";
import type { BackupsArgs } from "../../../components/backup";
import { backupValues } from "../../../components/backup/values";
import { PROGRAMS, programText, python } from "../../../components/service/program";
import { attempt, run, type RunResult } from "../../../lib/run";
import { programs, skip as noPython } from "./python";
import { SecretServer } from "./secret-server";

/* Runs the containers of the Job backup-restore in order, with the commands and files that the component gives them. */

const skip = noPython || (spawnSync("zstd", ["--version"]).error ? "zstd not installed" : false);
const mariadb = resolve(__dirname, "../../fixtures/backups/mariadb.py");
const backedUp = { key: btoa("key in the backup") };
const rotated = { key: btoa("rotated key") };
const at = "20261222T093000Z";

let folder: string;
let secrets: SecretServer;
let cache: Server;
let cachePort: number;
let flushes: number;
let point: string;

const path = (name: string): string => join(folder, name);

const execute = ([command, ...args]: string[], modules = programs): Promise<RunResult> =>
  attempt(command!, args, {
    env: {
      PATH: `${path("bin")}:${process.env.PATH}`,
      STATE: folder,
      PYTHONPATH: modules,
      PYTHONDONTWRITEBYTECODE: "1",
      KUBERNETES_SERVICE_HOST: "127.0.0.1",
      KUBERNETES_SERVICE_PORT: `${secrets.port}`,
      BACKUP_KEY: "encryption key",
      CONNECT_DEADLINE_SECONDS: "1",
    },
  });

function installCommands(): void {
  mkdirSync(path("bin"));
  const install = (name: string, script: string) =>
    writeFileSync(path(`bin/${name}`), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  install("mariadb", `exec python3 -S "${mariadb}" "$@"`);
  install(
    "image-python",
    `exec python3 -c 'import sys, keys, backup_store, restore_points
keys.kubernetes_api.ACCOUNT = "${secrets.account}"
backup_store.CONFIGURATION = "${path("backup.json")}"
restore_points.main(*sys.argv[2:])' "$@"`,
  );
}

async function createBackup(): Promise<string> {
  const configuration = {
    cloud: "cloud.example.org",
    releases: {},
    keys: [secrets.name],
    target: { path: path("points") },
  };
  writeFileSync(path("backup.json"), JSON.stringify(configuration));
  writeFileSync(path("databases.tsv"), "keystone\t1024\n");
  writeFileSync(path("schemas.tsv"), "");
  await run("zstd", ["--quiet", "-o", path("databases.sql.zst")], { input: "USE `keystone`;\n" });
  const { code, stdout, stderr } = await execute([
    "image-python",
    "restore_points.py",
    "save",
    folder,
    "test",
  ]);
  assert.equal(code, 0, stderr);
  return stdout.split(":")[0]!;
}

/** Runs one pod of the Job, until a container fails. */
async function runPod(requestedAt = at) {
  const args = {
    namespace: "openstack",
    images: { mariadb: "mariadb", openstack: "openstack" },
    keys: [secrets.name],
    target: { type: "volume", size: "1Gi" },
    schedule: "15 1 * * *",
    keep: { points: 1, days: 1 },
    cache: { servers: [`127.0.0.1:${cachePort}`] },
    releases: {},
    restore: { point, at: requestedAt },
  } as BackupsArgs;
  const job = backupValues(args, { host: "database", port: 3306, reader: "reader", root: "root" }).jobs!
    .restore!;
  const [work, mounted] = [mkdtempSync(path("work-")), mkdtempSync(path("mounted-"))];
  for (const file of job.volumes!.programs!.files!) writeFileSync(join(mounted, file), programText(file));
  writeFileSync(path("statements"), "");
  flushes = 0;
  const localize = (word: string) =>
    word.replace(python, "image-python").replace(PROGRAMS, mounted).replace(job.volumes!.work!.path, work);
  const init = Object.keys(job.init!).sort();
  let error: string | undefined;
  for (const { command } of [...init.map((name) => job.init![name]!), job]) {
    const { code, stderr } = await execute(command.map(localize), mounted);
    if (code === 0) continue;
    error = stderr;
    break;
  }
  const statements = readFileSync(path("statements"), "utf8").split("\n").filter(Boolean);
  return {
    error,
    swapped: statements.some((statement) => statement.startsWith("RENAME TABLE")),
    wrote: statements.some((statement) => !statement.startsWith("SELECT")),
    keys: secrets.data,
    flushes,
  };
}

/** As the Job backup-before sees them. It labels its backup so that `latest` skips it while a restore is unfinished. */
async function finishedRestores(): Promise<string> {
  const { code, stderr } = await execute(["bash", join(programs, "dump-databases.sh"), folder]);
  assert.equal(code, 0, stderr);
  return readFileSync(path("restores"), "utf8");
}

const restored = { error: undefined, swapped: true, wrote: true, keys: backedUp, flushes: 1 };
const untouched = { error: undefined, swapped: false, wrote: false, keys: rotated, flushes: 0 };

describe("The restore Job", { skip }, () => {
  beforeEach(async () => {
    folder = mkdtempSync(join(tmpdir(), "genestack-restore-job-"));
    secrets = await SecretServer.start("heat-encryption");
    cache = createServer((socket) =>
      socket.once("data", () => {
        flushes++;
        socket.end("OK\r\n");
      }),
    );
    await new Promise<void>((listening) => cache.listen(0, "127.0.0.1", listening));
    cachePort = (cache.address() as AddressInfo).port;
    installCommands();
    secrets.data = backedUp;
    point = await createBackup();
    secrets.data = rotated;
  });
  afterEach(() => {
    secrets.stop();
    cache.close();
    rmSync(folder, { recursive: true });
  });

  test("changes nothing once it has finished, even after its backup has expired", async () => {
    assert.deepEqual(await runPod(), restored);
    secrets.data = rotated;
    assert.deepEqual(await runPod(), untouched);
    rmSync(path(`points/${point}`), { recursive: true });
    assert.deepEqual(await runPod(), untouched);
  });

  test("changes nothing after a restore by 96358fd, and runs when it is requested again", async () => {
    const record = `CREATE TABLE genestack.restores (name VARCHAR(255) PRIMARY KEY, ended DATETIME NOT NULL);
      INSERT INTO genestack.restores VALUES ('${point} at ${at}', UTC_TIMESTAMP())`;
    assert.equal((await execute(["mariadb", "-e", record])).code, 0);
    assert.deepEqual(await runPod(), untouched);
    assert.deepEqual(await runPod("20261223T093000Z"), restored);
  });

  test("starts over after a failure before the tables were swapped", async () => {
    writeFileSync(path("fail"), "RENAME TABLE");
    const { error, keys } = await runPod();
    assert.match(error!, /ERROR 1205/);
    assert.deepEqual(keys, rotated);
    rmSync(path("fail"));
    assert.deepEqual(await runPod(), restored);
  });

  test("fails without a change while a memcached is unreachable", async () => {
    cache.close();
    const { error, ...effects } = await runPod();
    assert.match(error ?? "", /Cannot connect to memcached/);
    assert.deepEqual({ ...effects, error: undefined }, untouched);
  });

  test("resumes with the keys after a failure to write them", async () => {
    secrets.meanwhile = () => {};
    const { error, swapped, keys } = await runPod();
    assert.match(error!, /409/);
    assert.deepEqual([swapped, keys], [true, rotated]);
    assert.equal(await finishedRestores(), "");
    assert.deepEqual(await runPod(), { ...restored, swapped: false });
    assert.equal(await finishedRestores(), `${point} at ${at}\n`);
    secrets.data = rotated;
    assert.deepEqual(await runPod(), untouched);
  });

  test("fails without a change when it cannot read whether it has finished", async () => {
    await runPod();
    secrets.data = rotated;
    for (const query of ["information_schema.tables", "FROM genestack.restores"]) {
      writeFileSync(path("fail"), query);
      const { error, ...effects } = await runPod();
      assert.match(error ?? "", /ERROR 1205/);
      assert.deepEqual({ ...effects, error: undefined }, untouched);
    }
  });
});
