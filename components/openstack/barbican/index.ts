import type * as pulumi from "@pulumi/pulumi";
import { type Checked, type Config, config } from "../../../releases/catalogue/types";
import { type ServiceDescription, wsgi } from "../../service/description";
import type { InstallContext } from "../../service/install-context";
import { keysPod } from "../../service/keys";
import { environment, pythonCommand } from "../../service/program";
import { OpenStackService, type OpenStackServiceArgs } from "../../service/service";
import { endpoints } from "./definition";
import { policies } from "./policies";

/** `Given` is inferred: the configuration as it is written. */
export type BarbicanArgs<Given = {}> = OpenStackServiceArgs<Checked<"barbican", Given>>;

/** Barbican: secrets, keys and certificates. https://docs.openstack.org/barbican/latest/ */
export class Barbican<const Given = {}> extends OpenStackService {
  constructor(name: string, args: BarbicanArgs<Given>, opts?: pulumi.ComponentResourceOptions) {
    super("Barbican", name, barbican(args), args, opts);
  }

  static install({ args, opts }: InstallContext): Barbican {
    return new Barbican("barbican", args("barbican"), opts);
  }
}

const manage = `${environment}/bin/barbican-db-manage`;

/**
 * The key that encrypts the projects' keys. Barbican's own default is in its source, for everyone to read. It stands in
 * a file: since 2025.1 the option takes several keys, which no variable can hold.
 */
const kek = { secret: "barbican-kek", file: "kek.conf", text: "[simple_crypto_plugin]\nkek = {fernet}\n" };

export function barbican({
  publicUrl,
  purgeAfterDays = 30,
}: Pick<BarbicanArgs, "publicUrl" | "purgeAfterDays">) {
  return {
    name: "barbican",
    catalog: [{ type: endpoints.api.type, name: "barbican", workload: "api" }],
    needsAdmin: false,
    databases: { barbican: "database" },
    workloads: {
      api: wsgi(`config:${environment}/etc/barbican/barbican-api-paste.ini`, {
        port: endpoints.api.port,
        health: "/healthcheck",
        threads: 2,
        loadPolicies: "barbican.common.policy:init",
        // It reads the key once, and a restore may change that.
        stateless: false,
        // oslo.config reads the files of this folder after /etc/barbican/barbican.conf.
        volumes: { kek: { path: "/etc/barbican.conf.d", secret: kek.secret } },
      }),
    },
    secrets: { kek: "filled" },
    checksUpgrades: true,
    migrations: { "db-sync": [manage, "upgrade"] },
    jobOptions: {},
    jobs: { kek: { ...keysPod("fill", kek.secret, kek.file, kek.text), accounts: false } },
    cronJobs: {
      "db-clean": {
        schedule: "20 2 * * *",
        command: pythonCommand("barbican_purge.py", `${purgeAfterDays}`),
      },
    },
    policies,
    config: config("barbican", {
      "barbican.conf": {
        DEFAULT: {
          // References to secrets are kept by whoever got them, and say the same to all; services take the id only.
          host_href: publicUrl,
        },
        // Members of a project store and read its secrets; before, that took a role of Barbican's own.
        oslo_policy: { enforce_new_defaults: true },
        secretstore: { enabled_secretstore_plugins: ["store_crypto"] },
        crypto: { enabled_crypto_plugins: ["simple_crypto"] },
      },
    }),
  } satisfies ServiceDescription<Config<"barbican">>;
}
