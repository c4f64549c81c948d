import assert from "node:assert/strict";
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readdirSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, describe, test } from "node:test";
import { buildGo } from "../../images/tools/go";
import { installPackages } from "../../images/uv";
import { requirements } from "../../lib/paths";
import { attempt, run, type RunResult } from "../../lib/run";
import { objectStore } from "../../local/tools";
import { programs } from "../unit/scripts/python";

const region = "eu-central-1";

let folder: string;
let endpoint: string;
let store: ChildProcess;

async function freePort(): Promise<number> {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  await once(server.close(), "close");
  return port;
}

interface Options {
  cloud?: string;
  ca?: string;
  /** An operation of the S3 API that the credentials may not use. */
  denied?: string;
}

/** Saves a dump that was taken `days` ago, and keeps only the newest backup. */
function save(bucket: string, days: number, options: Options = {}): Promise<RunResult> {
  const work = mkdtempSync(join(folder, "work-"));
  mkdirSync(join(folder, "data", bucket), { recursive: true });
  const target = { endpoint, bucket, ca: join(folder, options.ca ?? "ca.crt") };
  const configuration = { cloud: options.cloud ?? "a.example.org", releases: {}, keys: [], target };
  writeFileSync(join(work, "backup.json"), JSON.stringify(configuration));
  writeFileSync(join(work, "databases.sql.zst"), "dump");
  writeFileSync(join(work, "databases.tsv"), "keystone\t1\n");
  writeFileSync(join(work, "schemas.tsv"), "");
  const taken = new Date(Date.UTC(2020, 0, 20 - days));
  utimesSync(join(work, "databases.tsv"), taken, taken);
  const script = `import boto3, botocore.exceptions, backup_store, restore_points
def deny(**_): raise botocore.exceptions.ClientError({"Error": {"Code": "AccessDenied"}}, "denied")
boto3.setup_default_session()
for operation in ["DeleteObjects", "${options.denied}"]: boto3.DEFAULT_SESSION.events.register(f"before-call.s3.{operation}", deny)
backup_store.CONFIGURATION = "${work}/backup.json"
restore_points.main("save", "${work}", "test")`;
  const env = {
    PYTHONPATH: programs,
    PYTHONDONTWRITEBYTECODE: "1",
    no_proxy: "127.0.0.1",
    BACKUP_KEY: "k".repeat(32),
    KEEP_POINTS: "1",
    KEEP_DAYS: "0",
    AWS_ACCESS_KEY_ID: "access",
    AWS_SECRET_ACCESS_KEY: "secret",
    AWS_DEFAULT_REGION: region,
    AWS_REQUEST_CHECKSUM_CALCULATION: "when_required",
    AWS_MAX_ATTEMPTS: "1",
  };
  return attempt(join(folder, "venv/bin/python"), ["-c", script], { env });
}

const stored = (bucket: string): string[] =>
  readdirSync(join(folder, "data", bucket, "restore-points")).sort();

describe("In an S3 store with a private CA and a region", () => {
  before(async () => {
    folder = mkdtempSync(join(tmpdir(), "genestack-store-"));
    for (const name of ["data", "metadata"]) mkdirSync(join(folder, name));
    await installPackages(join(folder, "venv"), ["--constraints", join(requirements, "2024.1.txt"), "boto3"]);
    const subject = ["-subj", "/CN=store", "-addext", "subjectAltName=IP:127.0.0.1"];
    const files = ["-keyout", "tls.key", "-out", "ca.crt"];
    await run("openssl", ["req", "-x509", "-newkey", "rsa:2048", "-nodes", ...files, ...subject], {
      cwd: folder,
    });
    const address = `127.0.0.1:${await freePort()}`;
    endpoint = `https://${address}`;
    const server = [
      `--port=${address}`,
      `--region=${region}`,
      `--cert=${folder}/ca.crt`,
      `--key=${folder}/tls.key`,
    ];
    store = spawn(
      await buildGo(objectStore),
      [...server, "posix", `--sidecar=${folder}/metadata`, `${folder}/data`],
      {
        env: { ROOT_ACCESS_KEY_ID: "access", ROOT_SECRET_ACCESS_KEY: "secret" },
        stdio: "ignore",
      },
    );
  });
  after(async () => {
    store.kill();
    await once(store, "exit");
    rmSync(folder, { recursive: true });
  });

  test("two clouds neither overwrite nor delete each other's backups", async () => {
    for (const [days, cloud] of [
      [2, "a"],
      [2, "b"],
      [1, "b"],
    ] as const) {
      const { code, stderr } = await save("shared", days, { cloud });
      assert.deepEqual([code, stderr], [0, ""]);
    }
    assert.deepEqual(stored("shared"), ["20200118T000000Z", "20200119T000000Z"]);
  });

  test("a backup succeeds with a warning if the credentials may not delete", async () => {
    await save("kept", 2);
    const { code, stderr } = await save("kept", 1, { denied: "DeleteObject" });
    assert.equal(code, 0, stderr);
    assert.match(stderr, /^Warning: cannot delete expired backups: .*AccessDenied/);
    assert.equal(stored("kept").length, 2);
  });

  test("an unknown CA is reported with its fix", async () => {
    const { code, stderr } = await save("refused", 1, { ca: "missing.crt" });
    assert.equal(code, 1);
    assert.match(stderr, /^SSL validation failed.*\n {2}fix: add the store's CA certificate as ca\.crt/);
  });
});
