import type * as pulumi from "@pulumi/pulumi";
import { type Checked, type Config, config } from "../../../releases/catalogue/types";
import { images } from "../../../releases/images";
import { environmentName } from "../../service/configuration";
import { type ServiceDescription, wsgi } from "../../service/description";
import type { InstallContext } from "../../service/install-context";
import { databaseTls } from "../../service/internal-tls";
import { environment, importable, PROGRAMS, pythonCommand } from "../../service/program";
import { OpenStackService, type OpenStackServiceArgs } from "../../service/service";
import { type Valkey, valkey, type ValkeyArgs } from "../../service/valkey";
import type { EnvValues } from "../../service/values";
import { endpoints } from "./definition";
import { policies } from "./policies";

/** `Given` is inferred: the configuration as it is written. */
export interface ZaqarArgs<Given = object> extends OpenStackServiceArgs<Checked<"zaqar", Given>> {
  /** Image of Valkey 8, which holds the messages. */
  valkeyImage: string;
}

/** Zaqar: queues of messages for programs of the cloud's users. https://docs.openstack.org/zaqar/latest/ */
export class Zaqar<const Given = object> extends OpenStackService {
  constructor(name: string, args: ZaqarArgs<Given>, opts?: pulumi.ComponentResourceOptions) {
    super("Zaqar", name, zaqar(args), args, opts);
  }

  static install({ settings, args, opts }: InstallContext): Zaqar {
    return new Zaqar("zaqar", { ...args("zaqar"), valkeyImage: images(settings.imageRegistry).valkey }, opts);
  }
}

/** What the description depends on. */
export type ZaqarSurroundings = ValkeyArgs & {
  database: { host: string; port: number };
  internalTls?: object;
};

function storeUrl({ hosts, port, primary }: Valkey): string {
  const servers = hosts.map((host) => `${host}:${port}`).join();
  // Seconds: by default it gives up after a tenth.
  return `redis://:$(STORE_PASSWORD)@${servers}?socket_timeout=5${primary ? `&master=${primary}` : ""}`;
}

export function zaqar(args: ZaqarSurroundings) {
  const { host, port } = args.database;
  const query = `charset=utf8mb4${args.internalTls ? `&${databaseTls}` : ""}`;
  const store = valkey("zaqar", "messages", args);
  const stores: EnvValues[] = [
    { name: "DATABASE_PASSWORD", secret: "zaqar-database", key: "password" },
    {
      name: "DATABASE_URL",
      value: `mysql+pymysql://zaqar:$(DATABASE_PASSWORD)@${host}:${port}/zaqar?${query}`,
    },
    { name: "STORE_PASSWORD", ...store.password },
    { name: "STORE_URL", value: storeUrl(store) },
  ];
  const program = (...command: string[]) => ["sh", `${PROGRAMS}/zaqar.sh`, ...command];
  const api = wsgi("zaqar_api:application=", {
    port: endpoints.api.port,
    health: "/",
    ...importable("zaqar_api.py"),
  });
  return {
    name: "zaqar",
    catalog: [{ type: endpoints.api.type, name: "zaqar", workload: "api" }],
    needsAdmin: false,
    databases: { zaqar: null },
    without: ["oslo.middleware"],
    trustee: "trustee",
    workloads: {
      api: {
        ...api,
        command: (...given) => program(...api.command(...given)),
        env: [
          ...stores,
          ...api.env!,
          { name: environmentName("signed_url", "secret_key"), secret: "zaqar-signed-url", key: "password" },
        ],
        dependsOn: ["StatefulSet/store"],
        // It creates trusts at Keystone's public endpoint.
        caBundle: true,
      },
      ...store.workloads,
    },
    migrations: {},
    jobOptions: { "db-sync": ["drivers"] },
    jobs: {
      "db-sync": {
        command: program(`${environment}/bin/zaqar-sql-db-manage`, "upgrade", "head"),
        env: stores,
      },
    },
    cronJobs: {
      gc: {
        schedule: "*/15 * * * *",
        command: program(...pythonCommand("zaqar_gc.py")),
        env: stores,
        usesKeystone: false,
      },
    },
    secrets: { ...store.secrets, "signed-url": "password" },
    peers: store.peers,
    // Where subscribers are told.
    web: { ports: [80, 443] },
    // A subscriber may be a signal URL of Heat.
    callsGateway: true,
    policies,
    config: config("zaqar", {
      "zaqar.conf": {
        // By default it asks nobody who he is.
        DEFAULT: { auth_strategy: "keystone" },
        drivers: { management_store: "sqlalchemy", message_store: "redis" },
        // Without this stage, subscriptions are stored but never notified.
        // A subscriber URL cannot write to memcached, which closes a connection that begins with an HTTP request.
        storage: { message_pipeline: ["zaqar.notification.notifier"] },
      },
    }),
  } satisfies ServiceDescription<Config<"zaqar">>;
}
