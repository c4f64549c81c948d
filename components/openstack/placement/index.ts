import type * as pulumi from "@pulumi/pulumi";
import { type Checked, type Config, config } from "../../../releases/catalogue/types";
import { type ServiceDescription, wsgi } from "../../service/description";
import type { InstallContext } from "../../service/install-context";
import { environment } from "../../service/program";
import { OpenStackService, type OpenStackServiceArgs } from "../../service/service";
import { endpoints } from "./definition";

/** `Given` is inferred: the configuration as it is written. */
export type PlacementArgs<Given = {}> = OpenStackServiceArgs<Checked<"placement", Given>>;

/** Placement: which resources exist, and who uses them. https://docs.openstack.org/placement/latest/ */
export class Placement<const Given = {}> extends OpenStackService {
  constructor(name: string, args: PlacementArgs<Given>, opts?: pulumi.ComponentResourceOptions) {
    super("Placement", name, placement, args, opts);
  }

  static install({ args, opts }: InstallContext): Placement {
    return new Placement("placement", args("placement"), opts);
  }
}

export const placement = {
  name: "placement",
  catalog: [{ type: endpoints.api.type, name: "placement", workload: "api" }],
  needsAdmin: false,
  databases: { placement: "placement_database" },
  workloads: {
    api: wsgi("placement.wsgi:init_application", { port: endpoints.api.port, health: "/", threads: 2 }),
  },
  checksUpgrades: true,
  migrations: { "db-sync": [`${environment}/bin/placement-manage`, "db", "sync"] },
  jobOptions: {},
  config: config("placement", {
    // Otherwise instances that are asked for at once all go to the same host first.
    "placement.conf": { placement: { randomize_allocation_candidates: true } },
  }),
} satisfies ServiceDescription<Config<"placement">>;
