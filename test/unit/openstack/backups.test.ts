import assert from "node:assert/strict";
import { test } from "node:test";
import { Backups, type BackupsArgs } from "../../../components/backup";
import { backupValues } from "../../../components/backup/values";
import { Cache, Database } from "../../../components/infrastructure";
import type { PodValues } from "../../../components/service/values";
import { record, value } from "../infrastructure/record";

const args: Omit<BackupsArgs, "database" | "cache"> = {
  namespace: "openstack",
  images: { mariadb: "mariadb:11.8", openstack: "cinder:2024.1" },
  cloud: "cloud.example.org",
  releases: { keystone: "2024.1" },
  keys: ["keystone-fernet-keys"],
  target: { type: "volume", size: "5Gi" },
  schedule: "15 1 * * *",
  keep: { points: 14, days: 14 },
  hasData: Promise.resolve(true),
};
const bucket = { endpoint: "https://s3.example.org:9000", bucket: "cloud", secret: "store" };
const database = {
  host: "database.openstack.svc",
  port: 3306,
  reader: "backup-database",
  root: "database-root",
};

const valuesOf = (over: Partial<BackupsArgs> = {}) =>
  backupValues(
    { ...args, cache: { servers: ["cache-0:11211"] }, ...over } as unknown as BackupsArgs,
    database,
  );
const secretsOf = ({ env = [] }: Pick<PodValues, "env">) =>
  env.flatMap((one) => ("secret" in one ? [one.secret] : []));

test("everything is saved before other releases run, and only then", () => {
  // The names of files that pods mount have hashes of what these hold.
  const before = (over?: Partial<BackupsArgs>) => {
    const { jobs, files } = valuesOf(over);
    return [jobs!.before, files["backup.json"]];
  };
  const upgraded = { keystone: "2025.1" };
  assert.notDeepEqual(before({ releases: upgraded }), before());
  assert.deepEqual(before({ schedule: "0 2 * * *", keep: { points: 3, days: 1 } }), before());
});

test("who saves may read the databases, and who restores may write them", () => {
  const { jobs, cronJobs } = valuesOf({ restore: { point: "latest", at: "20261222T093000Z" } });
  for (const pod of [jobs!.before!, cronJobs!.points!]) {
    assert.deepEqual(secretsOf(pod), ["backup-key", "backup-database"]);
    assert.deepEqual(pod.rules![0]!.verbs, ["get"]);
  }
  const { restore } = jobs!;
  assert.deepEqual(secretsOf(restore!), ["backup-key", "database-root"]);
  assert.deepEqual(restore!.rules![0]!.resourceNames, ["keystone-fernet-keys"]);
  assert.deepEqual(restore!.dependsOn, ["Job/before"]);
  const alone = valuesOf({ restore: { point: "latest", services: ["glance"] } }).jobs!.restore!;
  for (const name of ["1-fetch", "2-load"]) assert.equal(alone.init![name]!.command.at(-1), "glance");
  assert.equal(valuesOf().jobs!.restore, undefined);
});

test("a restore flushes the token cache too, and only it gets the password", () => {
  const login = { service: "tokens.openstack.svc", secret: "tokens-login", trust: "internal-client" };
  const tokenCache = { servers: ["tokens-0.tokens.openstack.svc:11211"], login } as Cache;
  const { before, restore } = valuesOf({ tokenCache, restore: { point: "latest" } }).jobs!;
  assert.deepEqual(restore!.init!["3-keys"]!.command.slice(-2), ["cache-0:11211", ...tokenCache.servers]);
  assert.ok(restore!.volumes!.programs!.files!.includes("cache_login.py"));
  assert.equal(restore!.volumes!["token-cache"]!.secret, login.trust);
  assert.deepEqual(
    [restore, before].map((job) => JSON.stringify(job).includes(login.secret)),
    [true, false],
  );
});

test("an object store takes the place of the volume, with a key that its owner holds", () => {
  const { jobs, claims, egress } = valuesOf({ target: { type: "s3", ...bucket } });
  assert.deepEqual(claims, {});
  assert.equal(jobs!.key, undefined);
  assert.ok(egress!.some(({ port, namespace }) => port === 9000 && namespace === undefined));
  const { env = [] } = jobs!.before!;
  const of = (name: string) => env.find((variable) => variable.name === name);
  assert.deepEqual(of("BACKUP_KEY"), { name: "BACKUP_KEY", secret: "store", key: "encryptionKey" });
  assert.deepEqual(of("AWS_SECRET_ACCESS_KEY"), {
    ...{ name: "AWS_SECRET_ACCESS_KEY", secret: "store", key: "secretKey" },
  });
});

test("a store may have a region and a private CA, and only that key of its Secret is mounted", () => {
  const { jobs, files } = valuesOf({ target: { type: "s3", ...bucket, region: "eu-central-1" } });
  const { env, volumes } = jobs!.before!;
  const region = env!.find(({ name }) => name === "AWS_DEFAULT_REGION");
  assert.deepEqual(region, { name: "AWS_DEFAULT_REGION", value: "eu-central-1" });
  const { path, ...ca } = volumes!.ca!;
  assert.deepEqual(ca, { secret: "store", keys: ["ca.crt"], optional: true });
  assert.equal(JSON.parse(files["backup.json"]!).target.ca, `${path}/ca.crt`);
});

test("every pod mounts the scripts that its scripts run", () => {
  const { jobs, cronJobs, workloads, files } = valuesOf({
    target: { type: "s3", ...bucket },
    restore: { point: "latest" },
  });
  for (const pod of [...Object.values(jobs!), ...Object.values(cronJobs!), workloads.log!]) {
    const mounted = pod.volumes!.programs!.files!;
    for (const script of mounted)
      for (const [, called] of files[script]!.matchAll(/\$\{0%\/\*\}\/([\w-]+\.sh)/g))
        assert.ok(mounted.includes(called!), `${script} runs ${called}`);
  }
});

test("changes are saved as they come, where that outlives the cluster", () => {
  assert.deepEqual(valuesOf().workloads, {});
  const { log } = valuesOf({ target: { type: "s3", ...bucket }, restore: { point: "latest" } }).workloads;
  const { save } = log!.sidecars!;
  // Who reads the databases cannot reach the store, and the other way round.
  assert.deepEqual(secretsOf(log!), ["backup-database"]);
  assert.deepEqual(new Set(secretsOf(save!)), new Set(["store"]));
  // What the one writes the other takes away.
  assert.deepEqual(save!.volumes!.work, log!.volumes!.work);
  assert.deepEqual(log!.dependsOn, ["Job/before", "Job/restore"]);
});

test("every pod that logs in to MariaDB mounts the script that waits for it", () => {
  const { jobs, cronJobs, workloads } = valuesOf({
    target: { type: "s3", ...bucket },
    restore: { point: "latest" },
  });
  for (const pod of [jobs!.before!, jobs!.restore!, cronJobs!.points!, workloads.log!])
    assert.ok(pod.volumes!.programs!.files!.includes("wait-for-database.sh"));
});

async function made(over: Partial<BackupsArgs>, log?: boolean) {
  let backups: Backups;
  const recording = await record(
    (opts) => {
      const server = { namespace: "openstack", image: "server:1", replicas: 1, storage: { size: "1Gi" } };
      const around = {
        database: new Database("database", { ...server, log }, opts),
        cache: new Cache("cache", { ...server, memory: 64 }, opts),
      };
      backups = new Backups("backups", { ...args, ...around, ...over }, opts);
    },
    {
      render: ({ release_name: name }) =>
        name === "backup"
          ? [
              {
                apiVersion: "batch/v1",
                kind: "Job",
                metadata: { name: "backup-before" },
                spec: { template: { spec: {} } },
              },
            ]
          : [],
    },
  );
  return {
    ...recording,
    awaited: (await value(backups!.ready)).length,
    restored: backups!.restoreOf("glance"),
  };
}

test("nobody waits for a restore point where there is nothing to save", async () => {
  assert.equal((await made({})).awaited, 1);
  assert.equal((await made({ hasData: Promise.resolve(false) })).awaited, 0);
  const restore = { point: "latest", at: "20261222T093000Z" };
  const restored = await made({ restore, hasData: Promise.resolve(false) });
  assert.deepEqual([restored.awaited, restored.restored], [1, "latest at 20261222T093000Z"]);
  assert.equal((await made({ restore: { ...restore, services: ["heat"] } })).restored, undefined);
});

test("the account for it reads all databases, and owns none", async () => {
  const { registrations, named } = await made({});
  const { spec } = named("database-backup-grant-backup-all").inputs;
  assert.deepEqual([spec.database, spec.privileges], ["*", ["SELECT", "SHOW VIEW", "TRIGGER"]]);
  assert.ok(!registrations.some(({ type }) => type.endsWith(":Database") && type.startsWith("kubernetes:")));
  assert.ok(!registrations.some(({ name }) => name.endsWith("-log")));
  const { spec: more } = (await made({}, true)).named("database-backup-grant-backup-log").inputs;
  assert.deepEqual(more.privileges, ["BINLOG MONITOR", "REPLICATION SLAVE"]);
});
