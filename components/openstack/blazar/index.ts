import type * as pulumi from "@pulumi/pulumi";
import { type Checked, type Config, config } from "../../../releases/catalogue/types";
import { apiPorts } from "../../../releases/services";
import { untilListening } from "../../service/await-connections";
import { environmentName } from "../../service/configuration";
import { consumer, type ServiceDescription, wsgi } from "../../service/description";
import type { InstallContext } from "../../service/install-context";
import { environment, importable, PROGRAMS, python, pythonCommand } from "../../service/program";
import { type IdentityService, OpenStackService, type OpenStackServiceArgs } from "../../service/service";
import { serviceDomain, serviceProject, nativeHeartbeat } from "../../service/shared-config";
import { endpoints } from "./definition";

/** `Given` is inferred: the configuration as it is written. */
export interface BlazarArgs<Given = object> extends OpenStackServiceArgs<Checked<"blazar", Given>> {
  keystone: IdentityService;
}

/** Blazar: hosts, servers and addresses for a time that is known before. https://docs.openstack.org/blazar/latest/ */
export class Blazar<const Given = object> extends OpenStackService {
  constructor(name: string, args: BlazarArgs<Given>, opts?: pulumi.ComponentResourceOptions) {
    super("Blazar", name, blazar(args), args, opts);
  }

  static install({ args, opts }: InstallContext): Blazar {
    return new Blazar("blazar", args("blazar"), opts);
  }
}

const file = "blazar.conf";

const launcher = [`${PROGRAMS}/blazar_manager.py`];

export function blazar({
  region,
  keystone,
  release,
}: Pick<BlazarArgs, "region"> & { keystone: Pick<IdentityService, "internalUrl">; release?: string }) {
  const { protocol, hostname, port } = new URL(keystone.internalUrl);
  const password = {
    name: environmentName("DEFAULT", "os_admin_password"),
    ...{ secret: "blazar-keystone", key: "password" },
  };
  const wrapper = importable("internal_keystone.py");
  return {
    name: "blazar",
    catalog: [{ type: endpoints.api.type, name: "blazar", workload: "api", path: "/v1" }],
    databases: { blazar: "database" },
    messaging: true,
    workloads: {
      // Whatever it is asked, it answers only who has a token.
      api: wsgi("internal_keystone:application", {
        port: endpoints.api.port,
        env: [
          password,
          ...wrapper.env,
          { name: "APPLICATION", value: "blazar.api.wsgi_app:init_app" },
          ...nativeHeartbeat(release),
        ],
        volumes: wrapper.volumes,
        dependsOn: ["StatefulSet/manager"],
      }),
      // Begins and ends leases. Two would do it twice.
      manager: {
        ...consumer([python, ...launcher, `${PROGRAMS}/internal_keystone.py`, "blazar.cmd.manager"], {
          enforces: "all",
          env: [password, { name: environmentName("DEFAULT", "host"), field: "metadata.name" }],
          // The end of a lease waits up to ten minutes for the deletion of its instances.
          shutdownSeconds: 660,
        }),
        scales: false,
      },
    },
    migrations: {
      "db-sync": [
        `${environment}/bin/blazar-db-manage`,
        `--config-file=/etc/blazar/${file}`,
        "upgrade",
        "head",
      ],
    },
    scriptTargets: { "reservation_pool.py": ["keystone"] },
    jobOptions: {},
    jobs: {
      // Of the hosts that can be reserved.
      pool: {
        command: pythonCommand("reservation_pool.py", `/etc/blazar/${file}`, region),
        dependsOn: ["Job/register"],
        init: { nova: { command: untilListening("nova-api", apiPorts.nova) } },
        databases: [],
      },
    },
    calls: ["neutron", "nova", "placement"],
    config: config("blazar", {
      [file]: {
        DEFAULT: {
          os_auth_protocol: protocol.slice(0, -1),
          os_auth_host: hostname,
          os_auth_port: port,
          os_admin_username: "blazar",
          os_admin_user_domain_name: serviceDomain,
          os_admin_project_name: serviceProject,
          os_admin_project_domain_name: serviceDomain,
          os_region_name: region,
        },
        // The v2 API lets every user list, change and delete all leases (OSSA-2026-040). The service catalog has only v1.
        api: { api_v2_controllers: [] },
        manager: {
          plugins: ["physical.host.plugin", "virtual.instance.plugin", "virtual.floatingip.plugin"],
        },
      },
    }),
  } satisfies ServiceDescription<Config<"blazar">>;
}
