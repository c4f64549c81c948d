import type * as pulumi from "@pulumi/pulumi";
import { type Checked, type Config, config } from "../../../releases/catalogue/types";
import { apiPorts } from "../../../releases/services";
import { warn } from "../../chart/warn";
import { objectStorageOrigin, poolFor } from "../../service/ceph-settings";
import { sharedVolume } from "../../service/cloud-spec";
import {
  type Configuration,
  environmentName,
  type Groups,
  mergeConfiguration,
} from "../../service/configuration";
import { type Claim, type ServiceDescription, type Workload, wsgi } from "../../service/description";
import type { InstallContext } from "../../service/install-context";
import { keyManager, keyManagerClient } from "../../service/key-manager";
import {
  environment,
  noClients,
  portBehindProxy,
  PROGRAMS,
  programs,
  pythonCommand,
} from "../../service/program";
import { seed } from "../../service/seed";
import { OpenStackService, type OpenStackServiceArgs } from "../../service/service";
import { rbdClient, together } from "../../service/storage";
import { endpoints, type GlanceSpec } from "./definition";
import { openStoreWarnings, storesEgress } from "./egress";
import { checkLocationsHidden, servicesSetLocations, showsDirectUrl } from "./locations";
import { home, type ImageStores, store, storeGroups, storesOf, usualStores } from "./stores";

/** `Given` is inferred: the configuration as it is written. */
export interface GlanceArgs<Given = {}> extends OpenStackServiceArgs<Checked<"glance", Given>> {
  /**
   * The volume of stores of type `file`. With `ReadWriteOnce` all pods run on one node; to run on several they need
   * `ReadWriteMany`, or stores of other types only.
   */
  storage: Claim;
  /** What holds images, by name; the first one is the default. Default: one of type `file`. */
  stores?: ImageStores;
  /**
   * Enables the import method web-download, from the Internet and from these private addresses, such as 10.1.2.3/32.
   * Default: the method is disabled.
   */
  webServers?: string[];
  /** Whether Nova may register snapshots that it has cloned inside Ceph. Default: false. */
  directSnapshots?: boolean;
  /** Internal URL of RADOS Gateway, for stores of type `swift`. Default: the object store has a standard port. */
  objectStorage?: string;
}

/** Glance: images of disks. https://docs.openstack.org/glance/latest/ */
export class Glance<const Given = {}> extends OpenStackService {
  constructor(name: string, args: GlanceArgs<Given>, opts?: pulumi.ComponentResourceOptions) {
    super("Glance", name, glance(args), args, opts);
    const options = {
      DEFAULT: { enabled_import_methods: importMethods(args.webServers), ...userOptions(args).DEFAULT },
    };
    for (const message of openStoreWarnings(args.stores ?? usualStores, options, args.objectStorage))
      warn(message, this);
  }

  static install({ settings, footprint, args, opts }: InstallContext<GlanceSpec>): Glance {
    const { storage, webServers } = settings.glance;
    return new Glance(
      "glance",
      {
        ...args("glance"),
        stores: storesOf(settings),
        storage: sharedVolume(footprint, storage),
        webServers,
        objectStorage: objectStorageOrigin(settings),
        directSnapshots: poolFor("instances", settings) !== undefined,
      },
      opts,
    );
  }
}

/** The options of glance-api.conf that the user has set. */
const userOptions = ({
  config = {},
  unchecked = {},
}: {
  config?: object;
  unchecked?: Configuration;
}): Groups => mergeConfiguration(config as Configuration, unchecked)["glance-api.conf"] ?? {};

/** With web-download, users can make Glance fetch internal URLs (OSSA-2026-004, OSSA-2026-038), so a stack must ask for it. */
const importMethods = (webServers?: string[]): string[] => [
  "glance-direct",
  ...(webServers ? ["web-download"] : []),
  "copy-image",
];

const manage = `${environment}/bin/glance-manage`;
const port = endpoints.api.port;

/** Most requests are uploads and downloads, which need the database only at their start and end. */
const requestsPerWorker = 64;

const launcher = (usesS3: boolean): string[] =>
  pythonCommand("auth_middleware.py", ...(usesS3 ? [`${PROGRAMS}/glance_s3.py`] : []));

/** Until 2026.1. Under uWSGI, older releases break chunked uploads, snapshots among them. */
const standalone = (usesS3: boolean): Workload => ({
  command: () => [
    ...launcher(usesS3),
    `${environment}/bin/glance-api`,
    "--config-file",
    "/etc/glance/glance-api.conf",
  ],
  port,
  portOption: "bind_port",
});

/** A transfer may take hours, and its client may pause. */
const underUwsgi = (usesS3: boolean): Workload =>
  wsgi(usesS3 ? "glance_s3:load" : "glance.wsgi.api:application=", { port, threads: requestsPerWorker }, [
    "--set=reads-chunks=true",
    "--harakiri=0",
    "--socket-timeout=900",
    "--chunked-input-timeout=900",
  ]);

export function glance({
  release = "",
  storage,
  stores = usualStores,
  region,
  publicUrl,
  config: given,
  unchecked,
  policies,
  keystone,
  workers = 1,
  webServers,
  objectStorage,
  directSnapshots,
  internalTls,
  purgeAfterDays = 30,
}: Pick<
  GlanceArgs,
  | "purgeAfterDays"
  | "storage"
  | "stores"
  | "region"
  | "publicUrl"
  | "config"
  | "unchecked"
  | "policies"
  | "workers"
  | "webServers"
  | "objectStorage"
  | "directSnapshots"
> & {
  keystone?: { internalUrl: string };
  internalTls?: object;
  release?: string;
}) {
  const isStandalone = release < "2026.2";
  const options = userOptions({ config: given, unchecked });
  checkLocationsHidden(stores, options, policies);
  const acceptsLocations = directSnapshots && showsDirectUrl(stores, options);
  const keepsFiles = Object.values(stores).some(({ type }) => type === "file");
  const usesS3 = Object.values(stores).some(({ type }) => type === "s3");
  const usesRbd = Object.values(stores).some(({ type }) => type === "rbd");
  const server = isStandalone ? standalone(usesS3) : underUwsgi(usesS3);
  const claims: Record<string, Claim> = keepsFiles ? { images: storage } : {};
  // No certificate has the address of a pod, so they speak to each other behind their proxies then.
  const peerPort = internalTls ? portBehindProxy(port) : port;
  const { enabled_backends, groups } = storeGroups(stores);
  const { texts, volumes, env } = together(
    Object.entries(stores).map(([name, chosen]) => store(name, chosen).access),
  );
  const { egress, publicPorts } = storesEgress(stores, objectStorage);
  const limits = given?.["glance-api.conf"]?.DEFAULT?.use_keystone_limits;
  return {
    name: "glance",
    catalog: [{ type: endpoints.api.type, name: "glance", workload: "api" }],
    needsAdmin: false,
    databases: { glance: "database" },
    messaging: true,
    clients: [keyManagerClient],
    limits,
    workloads: {
      api: {
        ...(usesRbd ? rbdClient(server) : server),
        requests: (workers) => requestsPerWorker * workers,
        uploads:
          "METH_PUT { path_end /file /stage } { req.fhdr(Content-Type,1) -m beg application/octet-stream }",
        health: "/healthcheck",
        stateless: true,
        replicaReads: { glance: "all" },
        caBundle: limits,
        // Time to finish the upload of a large image: told to stop, it would end at once.
        gracePeriod: 300,
        leave: noClients(port),
        ...(keepsFiles || peerPort === port ? {} : { peerPort }),
        env: [...(env ?? []), ...(keepsFiles ? [] : ownAddress(peerPort))],
        volumes: {
          ...volumes,
          ...(keepsFiles ? imageVolume : {}),
          ...(usesS3 && { programs: programs("glance_s3.py") }),
        },
      },
    },
    ...(acceptsLocations && {
      policies: servicesSetLocations,
      deprecatedOptions: ["show_multiple_locations"],
    }),
    texts,
    claims,
    // The check of 2026.2 reads an option that it has not registered.
    checksUpgrades: release !== "2026.2",
    migrations: {
      "db-sync": ["sh", "/programs/glance_db.sh"],
      // Names of the properties that images may have.
      metadefs: seed("database", "metadef_namespaces", [
        manage,
        "db_load_metadefs",
        `${environment}/etc/glance/metadefs`,
        // Completes the namespace that an interrupted run was loading.
        "merge",
      ]),
    },
    jobOptions: {},
    afterwards: { "db-contract": { command: [manage, "db_contract"] } },
    cronJobs: {
      // Keeps the rows of the images themselves, whose IDs must not be reused (OSSN-0075).
      "db-purge": {
        schedule: "50 2 * * *",
        // Per table and run, in one transaction. The image of an instance snapshot has about 20 properties.
        command: [manage, "db", "purge", "--age_in_days", `${purgeAfterDays}`, "--max_rows", "200000"],
      },
    },
    egress,
    // Images are also imported from web servers, when a user asks.
    web: { ports: [...new Set([80, 443, ...publicPorts])], private: webServers },
    // Barbican, and the pod that an image was sent to, where another one imports it.
    peers: [apiPorts.barbican, ...(keepsFiles ? [] : [peerPort])],
    config: config("glance", {
      "glance-api.conf": {
        DEFAULT: {
          ...(isStandalone && {
            bind_host: "0.0.0.0",
            bind_port: port,
            workers,
            // A pod that ends would close connections just as clients send the next request on them.
            http_keepalive: false,
          }),
          public_endpoint: publicUrl,
          // As many as other services give to a page. By default 25: the client would ask 80 times for 2,000 images.
          limit_param_default: 1000,
          enabled_backends,
          enabled_import_methods: importMethods(webServers),
          node_staging_uri: `file://${home}/staging`,
          // Lets Cinder clone an image in Ceph instead of copying it.
          show_image_direct_url: showsDirectUrl(stores, options),
          ...(acceptsLocations && { show_multiple_locations: true }),
        },
        // A green thread per request, and one processor for all of them: few are in the database at once, others wait.
        database: { max_pool_size: 2, max_overflow: 4 },
        glance_store: { default_backend: Object.keys(stores)[0]! },
        ...groups,
        os_glance_tasks_store: { filesystem_store_datadir: `${home}/tasks` },
        os_glance_staging_store: { filesystem_store_datadir: `${home}/staging` },
        paste_deploy: { flavor: "keystone", config_file: `${environment}/etc/glance/glance-api-paste.ini` },
        ...keyManager(region, keystone),
      },
    }),
  } satisfies ServiceDescription<Config<"glance">>;
}

const imageVolume = { images: { path: home, claim: "images" } };

/** What was sent to a pod without a volume that all share is there only: the others ask it. */
const ownAddress = (port: number) => [
  { name: "POD_IP", field: "status.podIP" },
  { name: environmentName("DEFAULT", "worker_self_reference_url"), value: `http://$(POD_IP):${port}` },
];
