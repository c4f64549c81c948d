import type * as pulumi from "@pulumi/pulumi";
import { type Checked, type Config, config } from "../../../releases/catalogue/types";
import { images } from "../../../releases/images";
import { type ServiceDescription, wsgi } from "../../service/description";
import type { InstallContext } from "../../service/install-context";
import { connectedTo } from "../../service/pod-values";
import { environment } from "../../service/program";
import { OpenStackService, type OpenStackServiceArgs } from "../../service/service";
import { originOf } from "../../service/service-url";
import { networkOf } from "../neutron/settings";
import type { Ovn } from "../ovn";
import { ovnClient, ovnLogin, withOvnAddresses } from "../ovn/ovn-client";
import { amphoraProvider } from "./amphora";
import type { Amphora } from "./amphora-settings";
import { endpoints } from "./definition";
import { metrics } from "./metrics";
import { amphoraImageOf, type OctaviaSpec } from "./settings";

/** `Given` is inferred: the configuration as it is written. */
export interface OctaviaArgs<Given = object> extends OpenStackServiceArgs<Checked<"octavia", Given>> {
  /** Neutron's, which balances the load. */
  ovn: Ovn;
  /** A second provider, beside OVN's. Default: none. */
  amphora?: Amphora;
}

/** Octavia: load balancers. https://docs.openstack.org/octavia/latest/ */
export class Octavia<const Given = object> extends OpenStackService {
  constructor(name: string, args: OctaviaArgs<Given>, opts?: pulumi.ComponentResourceOptions) {
    super("Octavia", name, octavia(args), { ...args, after: args.ovn.ready }, opts);
  }

  static install({ args, opts, get, ...spec }: InstallContext<OctaviaSpec>): Octavia {
    const { octavia, imageRegistry } = spec.settings;
    const amphora = octavia.amphora && {
      ...octavia.amphora,
      image: amphoraImageOf(spec.settings)!,
      valkeyImage: images(imageRegistry).valkey,
      nodes: networkOf(spec).nodes,
    };
    const uses = amphora && [get("glance"), get("neutron"), get("nova")];
    const { ovn } = get<{ ovn: Ovn }>("neutron");
    return new Octavia("octavia", { ...args("octavia"), ovn, amphora, uses }, opts);
  }
}

/** What the description depends on. */
export type OctaviaSurroundings = Pick<
  OctaviaArgs,
  | "namespace"
  | "region"
  | "publicUrl"
  | "replicas"
  | "workers"
  | "retain"
  | "storageClass"
  | "amphora"
  | "purgeAfterDays"
> & {
  ovn: Pick<Ovn, "northbound" | "southbound">;
  database: { host: string; port: number };
  internalTls?: object;
};

const provider = "ovn";

export function octavia(args: OctaviaSurroundings) {
  const { env, volumes } = ovnClient(args.ovn);
  const amphora = args.amphora && amphoraProvider(args.amphora, args);
  const expiry = args.purgeAfterDays && args.purgeAfterDays * 86_400;
  // It waits for Neutron's answers.
  const api = wsgi("octavia.api.app:setup_app", {
    port: endpoints.api.port,
    threads: 2,
    health: "/healthcheck",
  });
  return {
    name: "octavia",
    catalog: [{ type: endpoints.api.type, name: "octavia", workload: "api" }],
    databases: { octavia: "database", ...amphora?.databases },
    metrics,
    messaging: amphora !== undefined,
    clients: ["service_auth", "neutron"],
    workloads: {
      api: {
        ...api,
        command: (...given) => withOvnAddresses(...api.command(...given)),
        // The provider, which works in the API, tells it by these sockets what has become of load balancers.
        beside: { "driver-agent": withOvnAddresses(`${environment}/bin/octavia-driver-agent`) },
        databases: ["octavia"],
        env: [...env, ...(amphora?.env ?? [])],
        volumes: { ...volumes, sockets: { path: "/var/run/octavia" } },
      },
      // Forgets load balancers that were deleted a week ago, and has the certificates of amphorae renewed.
      housekeeping: {
        command: () => [`${environment}/bin/octavia-housekeeping`],
        scales: false,
        checks: connectedTo(args.database.host, args.database.port),
        env: amphora?.env,
      },
      ...amphora?.workloads,
    },
    // As everywhere else, who may change a project's things may change its load balancers. By default that takes roles
    // that only Octavia knows.
    policies: {
      "load-balancer:observer_and_owner": "rule:project-reader",
      "load-balancer:member_and_owner": "rule:project-member",
    },
    migrations: {
      "db-sync": [`${environment}/bin/octavia-db-manage`, "upgrade", "head"],
      ...amphora?.migrations,
    },
    scriptTargets: {
      "amphora_certificates.py": [],
      "amphora_resources.py": ["keystone", "glance", "neutron", "nova"],
    },
    jobOptions: {},
    jobs: amphora?.jobs,
    cronJobs: amphora?.cronJobs,
    secrets: amphora?.secrets,
    texts: amphora?.texts,
    calls: ["neutron", ...(amphora?.calls ?? [])],
    // OVN's databases.
    peers: [6641, 6642, ...(amphora?.peers ?? [])],
    config: config("octavia", {
      "octavia.conf": {
        api_settings: {
          api_base_uri: args.publicUrl,
          healthcheck_enabled: true,
          enabled_provider_drivers: { [provider]: "OVN", ...(amphora ? { amphora: "HAProxy" } : {}) },
          default_provider_driver: provider,
        },
        ...(expiry
          ? { house_keeping: { amphora_expiry_age: expiry, load_balancer_expiry_age: expiry } }
          : {}),
        driver_agent: { enabled_provider_agents: [provider] },
        neutron: {
          region_name: args.region,
          valid_interfaces: ["internal"],
          // OVN's provider asks at Neutron's public URL, whatever the other options say.
          endpoint_override: originOf("neutron-api", 9696, args),
        },
        ovn: ovnLogin,
        ...amphora?.config["octavia.conf"],
      },
    }),
  } satisfies ServiceDescription<Config<"octavia">>;
}
