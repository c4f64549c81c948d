import * as pulumi from "@pulumi/pulumi";
import { HelmChart, type Patch } from "../chart";
import type { Cache, Database } from "../infrastructure";
import { ownChart } from "../infrastructure/charts";
import { labelsOf } from "../infrastructure/labels";
import { cachePolicies } from "../service/cache-access";
import { filledSecret } from "../service/filled-secret";
import { withProgramFolders } from "../service/program-folders";
import { jobsRestoreOf, type Restore, restoreOf } from "./restore";
import { type BackupTarget, encryptionKeyOf } from "./target";
import { backupValues, cachesOf } from "./values";

export interface BackupsArgs {
  namespace: string;
  images: {
    mariadb: string;
    /** One of OpenStack's; for an object store, Cinder's, which has a client for it. */
    openstack: string;
  };
  database: Database;
  /** Forgets what it knows of the data that was there. */
  cache: Cache;
  /** The cache of Keystone and Horizon, which a restore also flushes. Default: they use `cache`. */
  tokenCache?: Cache;
  /** Name of the cloud, which takes back no other's data. */
  cloud: string;
  /** The OpenStack release that each service's tables are of. Before one changes, everything is saved. */
  releases: Record<string, string>;
  /** Secrets with the keys of what the databases hold. */
  keys: string[];
  target: BackupTarget;
  /** Cron, UTC. */
  schedule: string;
  /** A restore point is deleted when as many are newer, and it is as old. */
  keep: { points: number; days: number };
  /** What takes the place of the data that is there. */
  restore?: Restore;
  /** Whether there is anything to save yet. Until there is, nobody waits for it. */
  hasData: Promise<boolean>;
  /** What a container asks for. Default: 100m, 128Mi. */
  requests?: { cpu: string; memory: string };
  storageClass?: string;
  /** Keep the restore points when the stack is destroyed. Default: true. */
  retain?: boolean;
  /** Applied to the objects. */
  patches?: Patch[];
}

/**
 * Restore points of all databases: on a schedule, before migrations, and by hand, as `genestack backup` makes them. And the way
 * back to one of them.
 */
export class Backups extends pulumi.ComponentResource {
  /** What must have ended before anything may change the databases. */
  readonly ready: pulumi.Output<pulumi.Resource[]>;
  private readonly restore?: Restore;

  constructor(name: string, args: BackupsArgs, opts?: pulumi.ComponentResourceOptions) {
    super("genestack:openstack:Backups", name, {}, opts);
    const { database, namespace, retain = true, restore, hasData } = args;
    this.restore = restore;
    const reader = database.reader("backup", { parent: this });
    const encryption = encryptionKeyOf(args.target);
    const metadata = { name: encryption.secret, namespace, labels: labelsOf("backup", "backup", "key") };
    const key = encryption.made ? [filledSecret(metadata, { retain, parent: this })] : [];
    const { ready } = new HelmChart(
      `${name}-chart`,
      {
        chart: ownChart("openstack-service"),
        releaseName: "backup",
        namespace,
        values: withProgramFolders(
          backupValues(args, {
            ...{ host: database.host, port: database.port },
            ...{ reader: reader.secretName, root: database.rootSecret },
          }),
        ),
        patches: args.patches,
        secretVersions: { [reader.secretName]: reader.version },
        postRender: (objects) => [
          ...objects,
          ...cachesOf(args).flatMap((cache) => cachePolicies(cache, "backup", ["restore", "direct-restore"])),
        ],
      },
      { parent: this, dependsOn: [...reader.ready, ...key] },
    );
    this.ready = pulumi
      .all([ready, restore !== undefined || hasData])
      .apply(([resources, isAwaited]) => (isAwaited ? resources : []));
    this.registerOutputs({});
  }

  /** Another one with each restore of its databases, with which a service starts again; undefined before the first. */
  restoreOf(service: string): string | undefined {
    return restoreOf(this.restore, service);
  }

  /** Changes with each restore that undoes what the Jobs of a service wrote to the database of `owner`. */
  jobsRestoreOf(service: string, owner = service): string | undefined {
    return jobsRestoreOf(this.restore, service, owner);
  }
}
