import type * as pulumi from "@pulumi/pulumi";
import { type Checked, type Config, config } from "../../../releases/catalogue/types";
import { apiPorts } from "../../../releases/services";
import { untilListening } from "../../service/await-connections";
import { environmentName, renderYaml } from "../../service/configuration";
import { consumer, type ServiceDescription, type Workload } from "../../service/description";
import type { InstallContext } from "../../service/install-context";
import { isRecent, pythonCommand } from "../../service/program";
import { type IdentityService, OpenStackService, type OpenStackServiceArgs } from "../../service/service";
import { serviceLogin } from "../../service/shared-config";
import type { Compute } from "../nova/compute";
import { libvirtReader, readOnlyUri } from "../nova/libvirt-reader";
import { computeOf, libvirtImageOf } from "../nova/settings";
import type { CeilometerSpec } from "./definition";
import { archivePolicy, type Definitions, usualDefinitions } from "./definitions";

/** It has no API. `Given` is inferred: the configuration as it is written. */
export interface CeilometerArgs<Given = object> extends Omit<
  OpenStackServiceArgs<Checked<"ceilometer", Given>>,
  "publicUrl" | "nodePort" | "gateway" | "exposed"
> {
  keystone: IdentityService;
  /** What runs servers on the nodes, whose hypervisor it asks. */
  compute: Compute;
  /** What is measured, and what becomes of it. */
  definitions?: Definitions;
}

/** Ceilometer: measures what the cloud's users have, and sends it to Gnocchi. https://docs.openstack.org/ceilometer/latest/ */
export class Ceilometer<const Given = object> extends OpenStackService {
  constructor(name: string, args: CeilometerArgs<Given>, opts?: pulumi.ComponentResourceOptions) {
    super("Ceilometer", name, ceilometer(args), { ...args, publicUrl: "" }, opts);
  }

  static install({ args, opts, ...spec }: InstallContext<CeilometerSpec>): Ceilometer {
    const { definitions } = spec.settings.ceilometer;
    const compute = { ...computeOf(spec), image: libvirtImageOf(spec.settings) };
    return new Ceilometer("ceilometer", { ...args("ceilometer"), definitions, compute }, opts);
  }
}

const polled = "/tmp/polled";
const gnocchi = { host: "gnocchi-api", port: apiPorts.gnocchi };

export function ceilometer({
  region,
  keystone,
  compute,
  definitions,
  workers = 1,
}: Pick<CeilometerArgs, "region" | "compute" | "definitions" | "workers"> & {
  keystone: Pick<IdentityService, "internalUrl">;
}) {
  const accounts = {
    env: [
      {
        name: environmentName("service_credentials", "password"),
        ...{ secret: "ceilometer-keystone", key: "password" },
      },
      // By which agents know that a sample comes from one of them.
      {
        name: environmentName("publisher", "telemetry_secret"),
        ...{ secret: "ceilometer-telemetry", key: "password" },
      },
    ],
  };
  const files = { ...usualDefinitions, ...definitions };
  const longest = Math.max(...files["polling.yaml"].sources.map(({ interval }) => interval));
  // It may miss a round while others are away.
  const round = isRecent(polled, Math.ceil((3 * longest) / 60));
  const polling = (namespace: string): Pick<Workload, "command" | "checks"> => ({
    command: () => pythonCommand("ceilometer_polling.py", polled, "--polling-namespaces", namespace),
    checks: { ready: round, alive: round },
  });
  return {
    name: "ceilometer",
    catalog: [],
    databases: {},
    messaging: true,
    without: ["oslo.middleware"],
    workloads: {
      // Takes what services tell, and what the other agents have measured.
      notification: {
        ...consumer(pythonCommand("ceilometer_notification.py"), accounts),
        ...{ kind: "Deployment", scales: true },
      },
      // Two would measure everything twice, without a store that says who there is.
      central: { ...polling("central"), ...accounts, scales: false },
      ...(compute.driver === "libvirt"
        ? {
            compute: {
              ...polling("compute"),
              ...libvirtReader(compute.nodes),
              env: [...accounts.env, { name: environmentName("DEFAULT", "host"), field: "spec.nodeName" }],
            },
          }
        : {}),
    },
    migrations: {},
    scriptTargets: { "ceilometer_resources.py": ["keystone"] },
    jobOptions: {},
    jobs: {
      resources: {
        command: pythonCommand("ceilometer_resources.py", JSON.stringify(archivePolicy)),
        dependsOn: ["Job/register"],
        init: { gnocchi: { command: untilListening(gnocchi.host, gnocchi.port) } },
        ...accounts,
      },
    },
    secrets: { keystone: "password", telemetry: "password" },
    identity: { users: { ceilometer: { secret: "keystone", roles: ["admin"] } } },
    texts: Object.fromEntries(Object.entries(files).map(([file, content]) => [file, renderYaml(content)])),
    calls: ["gnocchi", "cinder", "glance", "neutron", "nova"],
    config: config("ceilometer", {
      "ceilometer.conf": {
        notification: { workers },
        DEFAULT: { libvirt_uri: readOnlyUri },
        service_credentials: {
          ...serviceLogin("ceilometer", keystone),
          ...{ region_name: region, interface: "internal" },
        },
      },
    }),
  } satisfies ServiceDescription<Config<"ceilometer">>;
}
