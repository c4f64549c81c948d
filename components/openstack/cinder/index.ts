import type * as pulumi from "@pulumi/pulumi";
import { UserError } from "../../../lib/error";
import { type Checked, type Config, config } from "../../../releases/catalogue/types";
import { podNames } from "../../chart/stateful-set";
import { warn } from "../../chart/warn";
import { objectStorageOrigin } from "../../service/ceph-settings";
import { type Configuration, environmentName } from "../../service/configuration";
import { consumer, type ServiceDescription, type Workload, wsgi } from "../../service/description";
import { helperPath, helperVolume } from "../../service/helpers";
import type { InstallContext } from "../../service/install-context";
import { keyManager, keyManagerClient } from "../../service/key-manager";
import { keysRules } from "../../service/keys";
import { environment, importable, programs, pythonCommand } from "../../service/program";
import { OpenStackService, type OpenStackServiceArgs } from "../../service/service";
import { serviceClean } from "../../service/service-clean";
import { greenPool, locksInDatabase, serviceDomain, shutdownTimeout } from "../../service/shared-config";
import { type Access, together } from "../../service/storage";
import type { EnvValues } from "../../service/values";
import {
  type Backend,
  backend,
  backendGroups,
  undeclaredBackends,
  type VolumeBackend,
  withNfsDriver,
} from "./backends";
import { backup as backupTarget, type VolumeBackup } from "./backup";
import { endpoints } from "./definition";
import { metrics } from "./metrics";
import { withKeyrings } from "./keyrings";
import { backendsOf, type CinderSpec, volumeBackupOf } from "./settings";

/** `Given` is inferred: the configuration as it is written. */
export interface CinderArgs<Given = {}> extends OpenStackServiceArgs<Checked<"cinder", Given>> {
  /** What holds volumes, by name; each has a volume type of the same name, and the first one is the default. */
  backends: Record<string, VolumeBackend>;
  /** Where backups lie. Default: there are none. */
  backup?: VolumeBackup;
  /** Internal URL of RADOS Gateway, for backups of type `swift`. Default: the object store has a standard port. */
  objectStorage?: string;
}

/** Cinder: disks. https://docs.openstack.org/cinder/latest/ */
export class Cinder<const Given = {}> extends OpenStackService {
  constructor(name: string, args: CinderArgs<Given>, opts?: pulumi.ComponentResourceOptions) {
    for (const configuration of [args.config, args.unchecked]) {
      const wrong = undeclaredBackends(configuration as Configuration | undefined, args.backends);
      if (wrong) throw new UserError(`Cinder "${name}": ${wrong}`);
    }
    super("Cinder", name, cinder(args), args, opts);
    if (Object.keys(args.backends).length === 0)
      warn(
        "Cinder has no volume backend: declare one in genestack:cinder.backends, or set genestack:ceph",
        this,
      );
  }

  static install({ args, opts, ...spec }: InstallContext<CinderSpec>): Cinder {
    return new Cinder(
      "cinder",
      {
        ...args("cinder"),
        backends: backendsOf(spec),
        backup: volumeBackupOf(spec),
        objectStorage: objectStorageOrigin(spec.settings),
      },
      opts,
    );
  }
}

const etc = `${environment}/etc/cinder`;
const manage = `${environment}/bin/cinder-manage`;

/** Whose volumes the copies of images are, which Cinder keeps for itself. */
const internal = { name: "cinder_internal", secret: "cinder-internal-tenant" };

/** Powers that Cinder's helpers keep: none in a pod that has none, where oslo.privsep would give up otherwise. */
const powers = ({ privileges }: Access): EnvValues[] =>
  (privileges?.privileged ? [] : ["cinder_sys_admin", "privsep_osbrick"]).map((group) => ({
    name: environmentName(group, "capabilities"),
    value: "",
  }));

/**
 * One pod that has to do with the volumes themselves. It runs helpers, which Cinder starts with sudo. `minutes`: what it
 * has to finish copies of volumes when it is told to stop, which are lost otherwise. It takes no other work meanwhile. An
 * idle one ends at once, unless the queue is away.
 */
const worker = (
  program: string,
  minutes: number,
  { env = [], volumes, nodes, ...access }: Access,
  own: EnvValues[],
): Workload =>
  consumer([`${environment}/bin/cinder-${program}`], {
    scales: false,
    nodes,
    host: access.host,
    privileges: access.privileges,
    gracePeriod: minutes * 60 + 15,
    env: [
      ...greenPool("database"),
      shutdownTimeout(minutes * 60),
      helperPath,
      ...powers(access),
      ...env,
      ...own,
    ],
    volumes: { helpers: helperVolume, ...volumes },
  });

/**
 * One pod per backend: what one of them needs, or suffers from, is no other's. Locks and the order of what is done to a
 * volume are that pod's own, so that no coordination is needed between pods.
 */
const volumeService = (name: string, { access, secrets = [], cachesImages }: Backend): Workload =>
  worker(
    "volume",
    5,
    {
      ...access,
      // oslo.config reads the files of this folder after /etc/cinder/cinder.conf.
      volumes: {
        ...access.volumes,
        ...(cachesImages
          ? { "internal-tenant": { path: "/etc/cinder.conf.d", secret: internal.secret } }
          : {}),
      },
    },
    [{ name: environmentName("DEFAULT", "enabled_backends"), value: name }, ...secrets],
  );

/** Backups attach the volumes of all backends. */
function backupService(access: Access): Workload {
  const ownManager = importable(...(access.volumes?.programs?.files ?? []), "cinder_backup.py");
  return worker("backup", 60, together([access, ownManager]), [
    // Where it shares the node's network, the node's name would be its own otherwise.
    { name: environmentName("DEFAULT", "host"), field: "metadata.name" },
    { name: environmentName("DEFAULT", "backup_manager"), value: "cinder_backup.BackupManager" },
  ]);
}

/** The options want the ids of the internal project and user, which Keystone gives them. */
const internalTenant = (keystoneUrl: string): Pick<ServiceDescription, "secrets" | "identity" | "jobs"> => ({
  secrets: { internal: "password", "internal-tenant": "filled" },
  identity: {
    users: { [internal.name]: { secret: "internal", roles: ["member"], at: { project: internal.name } } },
  },
  jobs: {
    "internal-tenant": {
      command: pythonCommand("cinder_internal_tenant.py", internal.secret, internal.name, serviceDomain),
      env: [
        { name: "AUTH_URL", value: `${keystoneUrl}/v3` },
        { name: "PASSWORD", secret: "cinder-internal", key: "password" },
      ],
      rules: keysRules(internal.secret),
      dependsOn: ["Job/db-sync", "Job/register"],
    },
  },
});

/** What the description depends on. */
export type CinderSurroundings = Pick<
  CinderArgs,
  "region" | "replicas" | "backends" | "backup" | "objectStorage" | "purgeAfterDays" | "config"
> & {
  database: { host: string; port: number };
  keystone?: { internalUrl: string };
  internalTls?: object;
};

/** What scripts/default_quotas.py copies into the database. */
const defaultQuotaOptions = [
  "DEFAULT.quota_volumes",
  "DEFAULT.quota_snapshots",
  "DEFAULT.quota_gigabytes",
  "DEFAULT.quota_backups",
  "DEFAULT.quota_backup_gigabytes",
  "DEFAULT.quota_groups",
  "DEFAULT.per_volume_size_limit",
];

export function cinder({
  region,
  replicas,
  database,
  keystone,
  internalTls,
  backends,
  backup = { type: "none" },
  objectStorage,
  purgeAfterDays = 30,
  config: given,
}: CinderSurroundings) {
  const names = Object.keys(backends);
  const made = Object.fromEntries(names.map((name) => [name, backend(name, backends[name]!)]));
  const caches = Object.values(made).some(({ cachesImages }) => cachesImages);
  const tenant = caches && keystone ? internalTenant(keystone.internalUrl) : undefined;
  const target = backupTarget(backup, names, objectStorage);
  const storage = together([
    ...Object.values(made).map(({ access }) => access),
    ...(target ? [target.access] : []),
  ]);
  const consumers = {
    scheduler: consumer([`${environment}/bin/cinder-scheduler`], { env: greenPool("database") }),
    ...Object.fromEntries(
      names.map((name) => [`volume-${name}`, withKeyrings(volumeService(name, made[name]!), backends)]),
    ),
    ...(target ? { backup: withKeyrings(backupService(storage), backends) } : {}),
  };
  return {
    name: "cinder",
    catalog: [
      // The name that clients ask for until 2024.2, and the one that they ask for since.
      { type: endpoints.api.aliases[0]!, name: "cinderv3", workload: "api", path: "/v3/%(project_id)s" },
      { type: endpoints.api.type, name: "cinder", workload: "api", path: "/v3/%(project_id)s" },
    ],
    databases: { cinder: "database" },
    metrics: metrics(given?.["cinder.conf"]?.DEFAULT?.service_down_time),
    messaging: true,
    clients: ["nova", "service_user", keyManagerClient],
    workloads: {
      api: wsgi("cinder_api:load", {
        port: endpoints.api.port,
        health: "/healthcheck",
        threads: 2,
        loadPolicies: "cinder.policy:init",
        volumes: { programs: programs("cinder_api.py") },
        // tooz connects at startup and does not retry.
        awaitsDatabase: true,
        replicaReads: { cinder: "all" },
        env: [
          // For a volume that is being attached.
          locksInDatabase("cinder", { database, internalTls }),
          { name: "NFS_BACKENDS", value: withNfsDriver(backends).join(" ") },
        ],
        // Last in an upgrade: it would accept requests that the others cannot carry out yet.
        dependsOn: Object.keys(consumers).map((name) => `StatefulSet/${name}`),
      }),
      ...consumers,
    },
    texts: storage.texts,
    claims: storage.claims,
    secrets: tenant?.secrets,
    identity: tenant?.identity,
    checksUpgrades: true,
    // It fails for any volume that could not be created, or was adopted, and asks for a data migration that no longer exists.
    obsoleteCheck: "Service UUIDs",
    migrations: { "db-sync": [manage, "db", "sync"] },
    scriptTargets: { "cinder_internal_tenant.py": ["database", "keystone"] },
    jobOptions: { "default-quotas": defaultQuotaOptions },
    jobs: {
      "default-quotas": { command: pythonCommand("default_quotas.py"), dependsOn: ["Job/db-sync"] },
      "volume-types": { command: pythonCommand("volume_types.py", ...names), dependsOn: ["Job/db-sync"] },
      ...tenant?.jobs,
    },
    afterwards: { "online-migrations": { command: [manage, "db", "online_data_migrations"] } },
    cronJobs: {
      "db-purge": {
        schedule: "50 1 * * *",
        // A volume that a driver has migrated still refers to its old backend's service, whose row then fails the whole purge.
        // Cinder has this command from 24.2.
        init: { "update-service": { command: ["sh", "-c", `${manage} volume update_service || true`] } },
        command: [manage, "db", "purge", `${purgeAfterDays}`],
      },
      // After the Job volume-types, which finds types of backends that are gone by their services.
      "service-clean": {
        schedule: "*/15 * * * *",
        ...serviceClean("/etc/cinder/cinder.conf", region, "block-storage", [
          ...podNames("cinder-scheduler", replicas.min),
          ...names.map((name) => `cinder-volume-${name}@${name}`),
          ...(target ? podNames("cinder-backup", 1) : []),
        ]),
      },
    },
    egress: storage.egress,
    calls: ["glance", "nova", "barbican"],
    // oslo.service has deprecated it, but Cinder still loads its API by it.
    deprecatedOptions: ["api_paste_config"],
    config: config("cinder", {
      "cinder.conf": {
        DEFAULT: {
          ...(names.length > 0 ? { enabled_backends: names, default_volume_type: names[0]! } : {}),
          ...target?.options,
          glance_catalog_info: "image:glance:internalURL",
          state_path: "/var/lib/cinder",
          api_paste_config: `${etc}/api-paste.ini`,
          resource_query_filters_file: `${etc}/resource_filters.json`,
          rootwrap_config: `${etc}/rootwrap.conf`,
        },
        ...backendGroups(backends),
        nova: { interface: "internal", region_name: region },
        // Goes with users' tokens, which may expire while a volume is being made.
        service_user: { send_service_user_token: true },
        // Cinder turns this off by default, and its legacy policies let any role in a project write.
        oslo_policy: { enforce_new_defaults: true },
        ...keyManager(region, keystone),
      },
    }),
  } satisfies ServiceDescription<Config<"cinder">>;
}
