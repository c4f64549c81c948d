import type { Cache } from "../infrastructure";
import { withMemoryLimit } from "../infrastructure/resources";
import { cacheLogin } from "../service/cache-access";
import { keysPod } from "../service/keys";
import { isRecent, programs, programText, pythonCommand } from "../service/program";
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
import { type Restore, workFolder } from "./restore";
import {
  type BackupRequest,
  readerStep,
  type ReadRequest,
  type Servers,
  type Step,
  stepsOf,
  variablesOf,
} from "./steps";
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
/** No backup has this name. */
const placeholder: Restore = { point: "POINT", at: "TIME", services: ["SERVICES"] };
const defaultRequests = { cpu: "100m", memory: "128Mi" };

/** The values of charts/openstack-service for what saves and restores the data of a cloud. */
export function backupValues(args: BackupsArgs, database: DatabaseAccess): ServiceValues {
  const { images, target, schedule, keep, restore, storageClass, retain } = args;
  const jobs: Record<string, PodValues> = {
    ...keyJob(args),
    // With other releases of services it is another Job, which runs before their migrations.
    before: savePod(args, database, { action: "before", restore }),
    ...(restore ? { restore: restoreJob(args, database, restore) } : {}),
  };
  const keepVariables = [
    { name: "KEEP_POINTS", value: `${keep.points}` },
    { name: "KEEP_DAYS", value: `${keep.days}` },
  ];
  const cronJobs = {
    points: { ...savePod(args, database, { action: "save", why: "on schedule" }, keepVariables), schedule },
    // On Sundays.
    drill: { ...drillPod(args, database), schedule: "40 4 * * 0" },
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

const serversOf = (args: BackupsArgs, { host }: DatabaseAccess): Servers => ({
  database: host,
  caches: cacheServers(args),
});

/** The containers of a request. The chart runs init containers in the order of their names. */
function containersOf(
  request: BackupRequest,
  args: BackupsArgs,
  database: DatabaseAccess,
): Pick<PodValues, "init" | "image" | "command"> {
  const steps = stepsOf(request, serversOf(args, database));
  const containerOf = ({ image, command }: Step) => ({ image: args.images[image], command });
  return {
    init: Object.fromEntries(steps.slice(0, -1).map((step) => [step.name, containerOf(step)])),
    ...containerOf(steps.at(-1)!),
  };
}

function savePod(
  args: BackupsArgs,
  database: DatabaseAccess,
  request: ReadRequest,
  env: EnvValues[] = [],
): PodValues {
  return {
    ...pod(args, database.reader, ["dump-databases.sh", "schema-versions.sh", "count-rows.sh"], env),
    ...containersOf(request, args, database),
    rules: secretRules(args, "get"),
  };
}

/** Saves what changes, as it changes. */
function logPod(args: BackupsArgs, database: DatabaseAccess): WorkloadValues {
  const script = "follow-databases.sh";
  const { env, volumes } = pod(args, database.reader, [script, "dump-databases.sh", "schema-versions.sh"]);
  const isPassword = ({ name }: EnvValues) => name === "MYSQL_PWD";
  return {
    image: args.images.mariadb,
    command: readerStep("log", script, [work.path], serversOf(args, database)).command,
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
  const request = { action: "restore", restore } as const;
  const login = args.tokenCache?.login && cacheLogin(args.tokenCache.login);
  const common = pod(
    args,
    database.root,
    ["restore-state.sh", ...restoreScripts, ...commandScripts, ...safeguardsOf(args)],
    [...(login?.env ?? []), ...variablesOf(request)],
  );
  return {
    ...common,
    volumes: { ...common.volumes, ...login?.volumes },
    ...containersOf(request, args, database),
    rules: secretRules(args, "get", "patch"),
    // There is always a way back.
    dependsOn: ["Job/before"],
  };
}

/** Restores the newest restore point beside the cloud, to know that it could be. */
const drillPod = (args: BackupsArgs, database: DatabaseAccess): PodValues => ({
  ...pod(args, undefined, ["test-restore.sh", ...restoreScripts]),
  ...containersOf({ action: "test" }, args, database),
});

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
