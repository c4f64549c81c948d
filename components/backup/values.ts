import type { Cache } from "../infrastructure";
import { cacheLogin } from "../service/cache-access";
import { withMemoryLimit } from "../infrastructure/resources";
import { keysPod } from "../service/keys";
import { isRecent, PROGRAMS, programs, programText, pythonCommand } from "../service/program";
import { scriptNames } from "../service/script-files";
import {
  type EnvValues,
  type PodValues,
  type ServiceValues,
  values,
  type VolumeValues,
  type WorkloadValues,
} from "../service/values";
import type { BackupsArgs } from "./index";
import { placeholder, type Restore, restoreName, workFolder } from "./restore";
import { encryptionKeyOf, hasLog, targetAccess, targetConfiguration } from "./target";

/** How the server of databases is reached. */
export interface DatabaseAccess {
  host: string;
  port: number;
  /** Secret with the password of who may read everything. */
  reader: string;
  /** Secret with the administrator's. */
  root: string;
}

const configurationFile = "backup.json";
const work: VolumeValues = { path: workFolder };
const defaultRequests = { cpu: "100m", memory: "128Mi" };

/** The values of charts/openstack-service for what saves and restores the data of a cloud. */
export function backupValues(args: BackupsArgs, database: DatabaseAccess): ServiceValues {
  const { images, target, schedule, keep, restore, storageClass, retain } = args;
  const jobs: Record<string, PodValues> = {
    ...keyJob(args),
    // With other releases of services it is another Job, which runs before their migrations.
    before: savePod(
      args,
      database,
      "before",
      restore ? [restoreName(restore), ...(restore.services ?? [])] : [],
    ),
    ...(restore ? { restore: restoreJob(args, database, restore) } : {}),
  };
  const keepVariables = [
    { name: "KEEP_POINTS", value: `${keep.points}` },
    { name: "KEEP_DAYS", value: `${keep.days}` },
  ];
  const cronJobs = {
    points: { ...savePod(args, database, "save", ["on schedule"], keepVariables), schedule },
    // On Sundays.
    drill: { ...drillPod(args), schedule: "40 4 * * 0" },
    // A template for `genestack restore`. If it ever ran by itself, it would find no such backup.
    "direct-restore": {
      ...restoreJob(args, database, placeholder),
      dependsOn: [],
      schedule: "@yearly",
      suspend: true,
    },
  };
  const workloads: Record<string, WorkloadValues> = hasLog(target) ? { log: logPod(args, database) } : {};
  const pods = [...Object.values(workloads), ...Object.values(jobs), ...Object.values(cronJobs)];
  const programs = pods.flatMap(({ volumes }) => volumes?.programs?.files ?? []);
  const { claims = {}, egress = [] } = targetAccess(target);
  const cachePorts = new Set(cacheServers(args).map((server) => Number(server.split(":")[1])));
  return values.parse({
    service: "backup",
    image: images.openstack,
    files: {
      [configurationFile]: configuration(args),
      ...Object.fromEntries(programs.map((file) => [file, programText(file)])),
    },
    defaultResources: withMemoryLimit(args.requests ?? defaultRequests, "1Gi"),
    ...{ workloads, jobs, cronJobs },
    claims: Object.fromEntries(
      Object.entries(claims).map(([name, claim]) => [name, { ...claim, storageClass, retain }]),
    ),
    egress: [
      ...[database.port, ...cachePorts].map((port) => ({ port, namespace: args.namespace })),
      ...egress.map((port) => ({ port: port as number })),
    ],
  });
}

/** What scripts/restore_points.py reads. */
function configuration({ cloud, releases, keys, target }: BackupsArgs): string {
  const { secret: keySecret } = encryptionKeyOf(target);
  const all = { cloud, releases, keys, keySecret, target: targetConfiguration(target) };
  return `${JSON.stringify(all, undefined, 2)}\n`;
}

/** Makes the key that encrypts restore points, where nobody else has made one. */
function keyJob({ target }: BackupsArgs): Record<string, PodValues> {
  const { made, secret, key } = encryptionKeyOf(target);
  if (!made) return {};
  return { key: { ...keysPod("fill", secret, key, "{hex}"), volumes: { programs: programs("keys.py") } } };
}

function savePod(
  args: BackupsArgs,
  database: DatabaseAccess,
  action: "before" | "save",
  words: string[],
  env: EnvValues[] = [],
): PodValues {
  const script = "dump-databases.sh";
  return {
    ...pod(args, database.reader, [script, "schema-versions.sh", "count-rows.sh"], env),
    init: { dump: { image: args.images.mariadb, command: readerCommand(script, database) } },
    command: pythonCommand("restore_points.py", action, work.path, ...words),
    rules: secretRules(args, "get"),
  };
}

const bashCommand = (script: string, ...words: string[]): string[] => [
  ...["bash", `${PROGRAMS}/${script}`],
  ...words,
];

/** Runs a script that reads the databases. */
const readerCommand = (script: string, { host }: DatabaseAccess): string[] => [
  ...bashCommand(script, work.path),
  // Else the clients say each time that they do not check a certificate where a variable has the password.
  ...[`--host=${host}`, "--user=backup", "--skip-ssl-verify-server-cert"],
];

/** Saves what changes, as it changes. */
function logPod(args: BackupsArgs, database: DatabaseAccess): WorkloadValues {
  const script = "follow-databases.sh";
  const { env, volumes } = pod(args, database.reader, [script, "dump-databases.sh", "schema-versions.sh"]);
  const isPassword = ({ name }: EnvValues) => name === "MYSQL_PWD";
  return {
    image: args.images.mariadb,
    command: readerCommand(script, database),
    env: env.filter(isPassword),
    volumes: { work: volumes.work, programs: volumes.programs },
    checks: {
      // An unready pod raises the alert WorkloadDown.
      ready: isRecent(`${work.path}/saved`, 10),
      // Longer than a dump of the largest databases takes.
      alive: isRecent(`${work.path}/seen`, 60),
    },
    sidecars: {
      save: {
        command: pythonCommand("restore_points.py", "follow", work.path),
        env: env.filter((variable) => !isPassword(variable)),
        volumes,
        resources: withMemoryLimit(args.requests ?? defaultRequests, "512Mi"),
      },
    },
    replicas: 1,
    rules: secretRules(args, "get"),
    // What is restored is where it begins anew.
    dependsOn: ["Job/before", ...(args.restore ? ["Job/restore"] : [])],
  };
}

/** Created by the first container of the restore Job if the restore has already finished. */
const finishedFile = `${work.path}/finished`;

const unlessFinished = (command: string[]): string[] => [
  "sh",
  "-c",
  `[ -e ${finishedFile} ] || exec "$@"`,
  "sh",
  ...command,
];

/** restore-databases.sh and the scripts that it runs. */
const restoreScripts = [
  "restore-databases.sh",
  "advance-counters.sh",
  "apply-safeguards.sh",
  "safeguard-procedures.sql",
  "scratch-server.sh",
  "replay-log.sh",
  "dump-databases.sh",
  "schema-versions.sh",
];

/** What commands run in the containers of a restore. */
const commandScripts = ["review-restore.sh", "findings.sh", "freeze-in-use.sh"];

/** SQL that apply-safeguards.sh runs in the restored databases of the services, such as nova and nova_api. */
const safeguardsOf = ({ releases }: BackupsArgs): string[] =>
  scriptNames.filter((name) => {
    const [, service = ""] = /^([a-z]+)\w*-(prepare|safeguard)\.sql$/.exec(name) ?? [];
    return service in releases;
  });

export const cachesOf = ({ cache, tokenCache }: BackupsArgs): Cache[] =>
  tokenCache ? [cache, tokenCache] : [cache];

const cacheServers = (args: BackupsArgs): string[] => cachesOf(args).flatMap(({ servers }) => servers);

function restoreJob(args: BackupsArgs, database: DatabaseAccess, restore: Restore): PodValues {
  const { mariadb, openstack } = args.images;
  const { point, services = [] } = restore;
  const name = restoreName(restore);
  const state = "restore-state.sh";
  const fetch = pythonCommand("restore_points.py", "fetch", point, work.path, ...services);
  const reachCache = pythonCommand("restore_points.py", "reach", ...cacheServers(args));
  const server = `--host=${database.host}`;
  const load = bashCommand("restore-databases.sh", server, work.path, name, ...services);
  const keysAndCache = pythonCommand("restore_points.py", "finish", work.path, ...cacheServers(args));
  const login = args.tokenCache?.login && cacheLogin(args.tokenCache.login);
  const common = pod(
    args,
    database.root,
    [state, ...restoreScripts, ...commandScripts, ...safeguardsOf(args)],
    [...(login?.env ?? []), { name: "AS_IS", value: `${restore.asIs ?? false}` }],
  );
  return {
    ...common,
    volumes: { ...common.volumes, ...login?.volumes },
    // In the order of their names.
    init: {
      "0-check": { image: mariadb, command: bashCommand(state, server, "check", name, finishedFile) },
      // Otherwise the restore would fail after the swap.
      "1-cache": { image: openstack, command: unlessFinished(reachCache) },
      "1-fetch": { image: openstack, command: unlessFinished(fetch) },
      "2-load": { image: mariadb, command: unlessFinished(load) },
      "3-keys": { image: openstack, command: unlessFinished(keysAndCache) },
    },
    image: mariadb,
    command: unlessFinished(bashCommand(state, server, "finish")),
    rules: secretRules(args, "get", "patch"),
    // There is always a way back.
    dependsOn: ["Job/before"],
  };
}

/** Restores the newest restore point beside the cloud, to know that it could be. */
function drillPod(args: BackupsArgs): PodValues {
  const { mariadb, openstack } = args.images;
  const script = "test-restore.sh";
  const fetch = pythonCommand("restore_points.py", "fetch", "latest", work.path);
  return {
    ...pod(args, undefined, [script, ...restoreScripts]),
    init: { fetch: { image: openstack, command: fetch } },
    image: mariadb,
    command: bashCommand("scratch-server.sh", work.path, script),
  };
}

/** What is the same for all of them, given the Secret of a database's user. */
function pod({ target }: BackupsArgs, login: string | undefined, scripts: string[], more: EnvValues[] = []) {
  const { made, secret, key } = encryptionKeyOf(target);
  const { env = [], volumes } = targetAccess(target);
  return {
    env: [
      ...env,
      { name: "BACKUP_KEY", secret, key },
      // Where MariaDB's programs look for a password.
      ...(login === undefined ? [] : [{ name: "MYSQL_PWD", secret: login, key: "password" }]),
      ...more,
    ],
    volumes: {
      ...{ ...volumes, work },
      configuration: { path: "/etc/backup", files: [configurationFile] },
      programs: programs("restore_points.py", "wait-for-database.sh", "restore-common.sh", ...scripts),
    },
    dependsOn: made ? ["Job/key"] : [],
  };
}

const secretRules = ({ keys }: BackupsArgs, ...verbs: string[]) => [
  { apiGroups: [""], resources: ["secrets"], resourceNames: keys, verbs },
];
