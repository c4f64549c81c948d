import type * as pulumi from "@pulumi/pulumi";
import { type Checked, type Config, config } from "../../../releases/catalogue/types";
import { environmentName } from "../../service/configuration";
import { consumer, type ServiceDescription, wsgi } from "../../service/description";
import { type GatewayCa, gatewayCaFile } from "../../service/gateway-ca";
import type { InstallContext } from "../../service/install-context";
import { environment, programs, pythonCommand } from "../../service/program";
import { type IdentityService, OpenStackService, type OpenStackServiceArgs } from "../../service/service";
import { octaviaProviderOf } from "../octavia/settings";
import { endpoints, type MagnumSpec } from "./definition";

/** `Given` is inferred: the configuration as it is written. */
export interface MagnumArgs<Given = object> extends OpenStackServiceArgs<Checked<"magnum", Given>> {
  keystone: IdentityService;
  /**
   * Secret whose key `kubeconfig` leads to the cluster that has Cluster API, and makes the others. Default: Heat makes them,
   * of Fedora CoreOS only.
   */
  managementCluster?: string;
  /** CA that new clusters trust for the public endpoints. Default: the public CAs. */
  gatewayCa?: GatewayCa;
  /** Octavia provider of new clusters whose labels name none. Default: Magnum's, which is amphora. */
  octaviaProvider?: "amphora" | "ovn";
}

/** Magnum: clusters of Kubernetes. https://docs.openstack.org/magnum/latest/ */
export class Magnum<const Given = object> extends OpenStackService {
  constructor(name: string, args: MagnumArgs<Given>, opts?: pulumi.ComponentResourceOptions) {
    super("Magnum", name, magnum(args), args, opts);
  }

  static install({ settings, args, opts }: InstallContext<MagnumSpec>): Magnum {
    const { managementCluster } = settings.magnum;
    const octaviaProvider = octaviaProviderOf(settings);
    return new Magnum("magnum", { ...args("magnum"), managementCluster, octaviaProvider }, opts);
  }
}

/** Domain of the users that clusters are in the cloud's APIs, and who makes them. */
const domain = "magnum";
const domainAdmin = "magnum_domain_admin";

const kubeconfig = { folder: "/etc/management-cluster", file: "kubeconfig" };

export function magnum({
  region,
  keystone,
  managementCluster,
  gatewayCa,
  octaviaProvider,
  workers = 1,
  release = "",
}: Pick<MagnumArgs, "region" | "managementCluster" | "gatewayCa" | "octaviaProvider" | "workers"> & {
  keystone: Pick<IdentityService, "internalUrl">;
  release?: string;
}) {
  const internal = { region_name: region, endpoint_type: "internalURL" };
  const ca = gatewayCa && gatewayCaFile("magnum", gatewayCa);
  // 2026.2 has removed it, and the trusts that it needed.
  const hasHeatDriver = release < "2026.2";
  const trusteePassword = {
    name: environmentName("trust", "trustee_domain_admin_password"),
    ...{ secret: "magnum-domain-admin", key: "password" },
  };
  const trustee = hasHeatDriver ? [trusteePassword] : [];
  return {
    name: "magnum",
    catalog: [{ type: endpoints.api.type, name: "magnum", workload: "api", path: "/v1" }],
    databases: { magnum: "database" },
    hasSecretContext: true,
    messaging: true,
    perProcessQueues: "^magnum-conductor[.]",
    clients: ["keystone_auth"],
    workloads: {
      // It looks up the project of a new quota with keystoneclient, which would use the public URL.
      api: wsgi("internal_keystone:application", {
        port: endpoints.api.port,
        health: "/healthcheck",
        env: [...trustee, { name: "APPLICATION", value: "magnum_api:build_wsgi_app" }],
        volumes: { programs: programs("internal_keystone.py", "magnum_api.py") },
      }),
      conductor: consumer(pythonCommand("magnum_conductor.py"), {
        env: [
          ...trustee,
          // Helm writes down here what it knows of charts.
          { name: "HOME", value: "/var/lib/magnum" },
          ...(managementCluster
            ? [{ name: "KUBECONFIG", value: `${kubeconfig.folder}/${kubeconfig.file}` }]
            : []),
          ...(octaviaProvider ? [{ name: "OCTAVIA_PROVIDER", value: octaviaProvider }] : []),
          ...(ca ? [{ name: "OPTIONAL_CA_FILE", value: ca.path }] : []),
        ],
        volumes: {
          ...(managementCluster
            ? { "management-cluster": { path: kubeconfig.folder, secret: managementCluster } }
            : {}),
          ...ca?.volumes,
        },
      }),
    },
    identity: {
      users: { [domainAdmin]: { secret: "domain-admin", roles: ["admin"], at: { domain } } },
    },
    secrets: { "domain-admin": "password" },
    texts: ca?.texts,
    migrations: { "db-sync": [`${environment}/bin/magnum-db-manage`, "upgrade"] },
    jobOptions: {},
    calls: ["heat", "cinder", "glance", "barbican", "neutron", "nova", "octavia"],
    // Clusters, the one that makes them included, and charts.
    egress: [443, 6443],
    config: config("magnum", {
      "magnum.conf": {
        api: { api_paste_config: `${environment}/etc/magnum/api-paste.ini` },
        conductor: { workers },
        ...(ca ? { drivers: { openstack_ca_file: ca.path } } : {}),
        // Where it logs in as well.
        keystone_authtoken: { www_authenticate_uri: `${keystone.internalUrl}/v3` },
        // The legacy policies, which 2024.1 has by default, let any role in a project write.
        oslo_policy: { enforce_new_defaults: true },
        certificates: { cert_manager_type: "barbican" },
        ...(hasHeatDriver
          ? {
              trust: {
                trustee_domain_name: domain,
                trustee_domain_admin_name: domainAdmin,
                // Clusters make volumes and load balancers for their owner.
                cluster_user_trust: true,
              },
              heat_client: internal,
            }
          : {}),
        barbican_client: internal,
        cinder_client: internal,
        glance_client: internal,
        // What clusters call.
        magnum_client: { region_name: region, endpoint_type: "publicURL" },
        neutron_client: internal,
        nova_client: internal,
        octavia_client: internal,
      },
    }),
  } satisfies ServiceDescription<Config<"magnum">>;
}
