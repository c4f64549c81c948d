import * as pulumi from "@pulumi/pulumi";
import type { Checked, Config } from "../../../releases/catalogue/types";
import type { Credentials } from "../../infrastructure/credentials";
import type { Backups } from "../../backup";
import type { ServiceDescription } from "../../service/description";
import { neutronConfig } from "./config";
import type { Network } from "../ovn/network";
import { metadataAgent, neutronWorkloads, ovnRepair, ovnSync } from "./workloads";
import type { Ovn } from "../ovn";
import { environment } from "../../service/program";
import { type IdentityService, OpenStackService, type OpenStackServiceArgs } from "../../service/service";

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

  constructor(name: string, args: NeutronArgs<Given>, opts?: pulumi.ComponentResourceOptions) {
    super("Neutron", name, neutron(args), { ...args, after: args.ovn.ready }, opts);
    this.ovn = args.ovn;
  }

  /** What `metadataSecret` holds. */
  get metadataCredentials(): Credentials {
    return this.credentials("metadata");
  }
}

const metadata = { name: "neutron-metadata", key: "password" };

/** What the description depends on. */
export type NeutronSurroundings = Network &
  Pick<NeutronArgs, "namespace" | "release" | "region" | "workers" | "named"> & {
    ovn: Pick<Ovn, "northbound" | "southbound">;
    database: { host: string; port: number };
    internalTls?: object;
    backups?: Pick<Backups, "restoreOf">;
  };

export function neutron(args: NeutronSurroundings) {
  const restore = args.backups?.restoreOf("neutron");
  return {
    name: "neutron",
    catalog: [{ type: "network", name: "neutron", workload: "api" }],
    databases: { neutron: "database" },
    messaging: true,
    clients: ["nova", "placement", ...(args.named ? ["designate"] : [])],
    workloads: { ...neutronWorkloads(args), "metadata-agent": metadataAgent(args, metadata) },
    checksUpgrades: true,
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
