import type * as pulumi from "@pulumi/pulumi";
import { type Checked, config } from "../../../releases/catalogue/types";
import { type ServiceDescription, wsgi } from "../../service/description";
import type { InstallContext } from "../../service/install-context";
import { environment, programs, pythonCommand } from "../../service/program";
import { OpenStackService, type OpenStackServiceArgs } from "../../service/service";
import { endpoints } from "./definition";
import { policies } from "./policies";

/** `Given` is inferred: the configuration as it is written. */
export type FreezerArgs<Given = object> = OpenStackServiceArgs<Checked<"freezer", Given>>;

/** Freezer: when the agents in servers save what, and how it went. https://docs.openstack.org/freezer/latest/ */
export class Freezer<const Given = object> extends OpenStackService {
  constructor(name: string, args: FreezerArgs<Given>, opts?: pulumi.ComponentResourceOptions) {
    super("Freezer", name, freezer(args), args, opts);
  }

  static install({ args, opts }: InstallContext): Freezer {
    return new Freezer("freezer", args("freezer"), opts);
  }
}

/** Those with foreign keys come first. */
const tables = ["jobs", "action_reports", "actions", "backups", "sessions", "clients"];

export const freezer = ({
  release,
  purgeAfterDays = 30,
}: Pick<FreezerArgs, "release" | "purgeAfterDays">): ServiceDescription => ({
  name: "freezer",
  catalog: [{ type: endpoints.api.type, name: "freezer", workload: "api" }],
  needsAdmin: false,
  databases: { freezer: "database" },
  workloads: {
    api: wsgi("freezer_wsgi:initialize_app", {
      port: endpoints.api.port,
      health: "/healthcheck",
      volumes: { programs: programs("freezer_wsgi.py") },
    }),
  },
  migrations: { "db-sync": pythonCommand("freezer_database.py") },
  jobOptions: {},
  cronJobs: {
    "db-purge": {
      schedule: "0 2 * * *",
      command: pythonCommand("purge_rows.py", `${purgeAfterDays}`, "deleted_at", ...tables),
    },
  },
  policies: policies(release),
  config: config("freezer", {
    "freezer-api.conf": {
      storage: { backend: "sqlalchemy", driver: "sqlalchemy" },
      paste_deploy: { config_file: `${environment}/etc/freezer/freezer-paste.ini` },
    },
  }),
});
