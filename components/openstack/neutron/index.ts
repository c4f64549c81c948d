import * as pulumi from "@pulumi/pulumi";
import type { Checked, Config } from "../../../releases/catalogue/types";
import { images } from "../../../releases/images";
import type { Backups } from "../../backup";
import type { Credentials } from "../../infrastructure/credentials";
import { imageOf } from "../../service/cloud-spec";
import type { ServiceDescription } from "../../service/description";
import type { InstallContext } from "../../service/install-context";
import { environment } from "../../service/program";
import { type IdentityService, OpenStackService, type OpenStackServiceArgs } from "../../service/service";
import { Ovn } from "../ovn";
import type { Network } from "../ovn/network";
import { defaultDnsDomain, neutronConfig } from "./config";
import { endpoints } from "./definition";
import { metrics } from "./metrics";
import { policies } from "./policies";
import { networkOf, type NeutronSpec } from "./settings";
import { metadataAgent, neutronWorkloads, ovnRepair, ovnSync } from "./workloads";

/** `Given` is inferred: the configuration as it is written. */
export interface NeutronArgs<Given = {}> extends OpenStackServiceArgs<Checked<"neutron", Given>>, Network {
  keystone: IdentityService;
  /** Whether Designate gets the names of ports and floating addresses. Default: nobody does. */
  named?: boolean;
  /** Makes the networks, on the same nodes. */
  ovn: Ovn;
}

/** Neutron: networks of instances, by ML2 with OVN. https://docs.openstack.org/neutron/latest/admin/ovn/index.html */
export class Neutron<const Given = {}> extends OpenStackService {
  /** Secret whose key `password` tells Nova that metadata is asked for by an agent of Neutron's. */
  readonly metadataSecret = metadata.name;
  /** What makes its networks. */
  readonly ovn: Ovn;
  /** The domain that DNS and DHCP give to instances, without a final dot. */
  readonly dnsDomain: string;

  constructor(name: string, args: NeutronArgs<Given>, opts?: pulumi.ComponentResourceOptions) {
    super("Neutron", name, neutron(args), { ...args, after: args.ovn.ready }, opts);
    this.ovn = args.ovn;
    this.dnsDomain = dnsDomainOf(args);
  }

  /** What `metadataSecret` holds. */
  get metadataCredentials(): Credentials {
    return this.credentials("metadata");
  }

  static install(context: InstallContext<NeutronSpec>): Neutron {
    const { settings, args, opts } = context;
    const ovn = installOvn(context);
    const named = settings.services.includes("designate");
    return new Neutron("neutron", { ...args("neutron"), ...networkOf(context), named, ovn }, opts);
  }
}

function installOvn(context: InstallContext<NeutronSpec>): Ovn {
  const { settings, footprint, infrastructure } = context;
  const { servers = footprint.ovn.servers, storage, patches } = settings.neutron.ovn;
  const { ovn, openvswitch } = images(settings.imageRegistry);
  const args = {
    ...networkOf(context),
    namespace: "openstack",
    requests: footprint.requests,
    retain: settings.retainData,
    priorityClassName: infrastructure.priorityClassName,
    images: { ovn, openvswitch, openstack: imageOf(settings, "neutron") },
    servers,
    nodeCertificates: settings.nodeCertificates,
    storage: {
      size: storage?.size ?? footprint.ovn.storage,
      storageClass: settings.storageClass || undefined,
    },
    patches,
  };
  return new Ovn("ovn", args, infrastructure.opts);
}

const dnsDomainOf = ({ config }: Pick<NeutronArgs, "config">): string =>
  (config?.["neutron.conf"]?.DEFAULT?.dns_domain ?? defaultDnsDomain).replace(/\.$/, "");

const metadata = { name: "neutron-metadata", key: "password" };

/** What the description depends on. */
export type NeutronSurroundings = Network &
  Pick<NeutronArgs, "namespace" | "release" | "region" | "logFormat" | "workers" | "named" | "config"> & {
    ovn: Pick<Ovn, "northbound" | "southbound" | "nodeCertificates">;
    database: { host: string; port: number };
    internalTls?: object;
    backups?: Pick<Backups, "restoreOf">;
  };

export function neutron(args: NeutronSurroundings) {
  const restore = args.backups?.restoreOf("neutron");
  return {
    name: "neutron",
    catalog: [{ type: endpoints.api.type, name: "neutron", workload: "api" }],
    databases: { neutron: "database" },
    // oslo.service has deprecated it, but Neutron still loads its API by it.
    deprecatedOptions: ["api_paste_config"],
    metrics,
    messaging: true,
    policies: policies(args.release),
    clients: ["nova", "placement", ...(args.named ? ["designate"] : [])],
    workloads: { ...neutronWorkloads(args), "metadata-agent": metadataAgent(args, metadata) },
    // The check of 2024.2 crashes with that release's SQLAlchemy.
    checksUpgrades: args.release !== "2024.2",
    // Whatever a release removes from the schema stayed in Newton's (2016): before the rollout is the time for all of it.
    migrations: {
      "db-sync": [
        `${environment}/bin/neutron-db-manage`,
        "--config-file=/etc/neutron/neutron.conf",
        ...["upgrade", "heads"],
      ],
    },
    jobOptions: {},
    // OVN has what the databases had before.
    ...(restore === undefined ? {} : { afterwards: { "ovn-sync": ovnSync(args, restore) } }),
    cronJobs: { "ovn-repair": ovnRepair(args) },
    secrets: { metadata: "password" },
    calls: ["nova", "placement", ...(args.named ? (["designate"] as const) : [])],
    // OVN's databases.
    peers: [6641, 6642],
    config: neutronConfig(args),
  } satisfies ServiceDescription<Config<"neutron">>;
}
