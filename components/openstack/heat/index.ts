import type * as pulumi from "@pulumi/pulumi";
import { type Checked, type Config, config } from "../../../releases/catalogue/types";
import { heatResources } from "../../../releases/services";
import { environmentName } from "../../service/configuration";
import { consumer, type ServiceDescription, wsgi } from "../../service/description";
import type { InstallContext } from "../../service/install-context";
import { keysPod } from "../../service/keys";
import { environment, programs } from "../../service/program";
import { OpenStackService, type OpenStackServiceArgs } from "../../service/service";
import { poolTimeout } from "../../service/shared-config";
import { endpoints, type HeatSpec } from "./definition";
import { policies } from "./policies";

/** `Given` is inferred: the configuration as it is written. `exposed.cfn` is where instances reach Heat. */
export interface HeatArgs<Given = {}> extends OpenStackServiceArgs<Checked<"heat", Given>> {
  /** Private addresses of web servers on which users may have templates, such as 10.1.2.3/32. Default: none. */
  webServers?: string[];
}

/** Heat: stacks of resources from templates. https://docs.openstack.org/heat/latest/ */
export class Heat<const Given = {}> extends OpenStackService {
  constructor(name: string, args: HeatArgs<Given>, opts?: pulumi.ComponentResourceOptions) {
    super("Heat", name, heat(args), args, opts);
  }

  static install({ settings, args, opts }: InstallContext<HeatSpec>): Heat {
    return new Heat("heat", { ...args("heat"), webServers: settings.heat.webServers }, opts);
  }
}

const files = `${environment}/etc/heat`;
const manage = `${environment}/bin/heat-manage`;

/**
 * What encrypts the trusts of users and the hidden parameters of stacks in the database: 32 characters. Heat's own
 * default is in its source, for everyone to read.
 */
const encryption = { secret: "heat-encryption", key: "key" };

/** Domain of the users that Heat makes for instances and for signals, and who makes them. */
const domain = "heat";
const domainAdmin = "heat_domain_admin";

/** The APIs' functions have moved in 2025.1; since then requests signed as for EC2 are checked as a service as well. */
const before2025 = {
  api: "heat.httpd.heat_api:init_application",
  cfn: "heat_cfn",
  clients: [],
};
const since2025 = {
  api: "heat.api.openstack.wsgi:init_application",
  cfn: "heat_cfn_api",
  clients: ["ec2authtoken"],
};

/** Heat appends /v3/ec2tokens to Keystone's URL. That of the service catalog is public, and already ends with /v3. */
const ec2TokensAt = (keystoneUrl: string) => ({
  env: [{ name: environmentName("ec2authtoken", "endpoint_override"), value: keystoneUrl }],
});

export function heat({
  release,
  region,
  publicUrl,
  exposed,
  keystone,
  workers = 1,
  webServers,
  purgeAfterDays = 30,
}: Pick<
  HeatArgs,
  "purgeAfterDays" | "release" | "region" | "publicUrl" | "exposed" | "workers" | "webServers"
> & {
  keystone?: { internalUrl: string };
}) {
  const { api, cfn, clients } = release < "2025.1" ? before2025 : since2025;
  const signatures = release < "2025.1" ? {} : ec2TokensAt(keystone?.internalUrl ?? "");
  const cfnUrl = (exposed?.cfn ?? { publicUrl }).publicUrl;
  return {
    name: "heat",
    catalog: [
      { type: endpoints.api.type, name: "heat", workload: "api", path: "/v1/%(project_id)s" },
      { type: endpoints.cfn.type, name: "heat-cfn", workload: "cfn", path: "/v1" },
    ],
    needsAdmin: false,
    databases: { heat: "database" },
    hasSecretContext: true,
    messaging: true,
    perProcessQueues: "^(engine_worker|heat-engine-listener)[.]",
    clients,
    trustee: "trustee",
    workloads: {
      // The engine does the work while they wait: with more threads, each request only waits longer for it.
      api: wsgi(api, { port: endpoints.api.port, threads: 3, health: "/healthcheck", databases: [] }),
      cfn: wsgi(
        `${cfn}:init_application`,
        {
          port: endpoints.cfn.port,
          threads: 3,
          health: "/healthcheck",
          databases: [],
          volumes: { programs: programs(`${cfn}.py`) },
          ...signatures,
        },
        // uWSGI would log the signatures in query strings. Heat and the gateway log each request's path.
        ["--disable-logging"],
      ),
      engine: consumer([`${environment}/bin/heat-engine`], {
        // Which types of resources users may have.
        enforces: "all",
        replicaReads: { heat: "all" },
        caBundle: true,
        // No engine resumes a resource that a stopped one was waiting for, so its stack would stay in progress.
        shutdownSeconds: 600,
        env: [
          { name: "OS_DEFAULT__AUTH_ENCRYPTION_KEY", secret: encryption.secret, key: encryption.key },
          { name: "OS_DEFAULT__STACK_DOMAIN_ADMIN_PASSWORD", secret: "heat-domain-admin", key: "password" },
        ],
      }),
    },
    policies,
    identity: {
      roles: ["heat_stack_user"],
      users: { [domainAdmin]: { secret: "domain-admin", roles: ["admin"], at: { domain } } },
    },
    secrets: { "domain-admin": "password", encryption: "filled" },
    checksUpgrades: true,
    migrations: { "db-sync": [manage, "db_sync"] },
    jobOptions: {},
    jobs: { encryption: { ...keysPod("fill", encryption.secret, encryption.key, "{hex}"), accounts: false } },
    cronJobs: {
      "purge-deleted": {
        schedule: "20 1 * * *",
        command: [manage, "purge_deleted", "-g", "days", `${purgeAfterDays}`],
      },
      // Engines are known by a number that each gets when it starts.
      "service-clean": { schedule: "15 * * * *", command: [manage, "service", "clean"] },
    },
    // Templates may lie on web servers.
    web: { ports: [80, 443], private: webServers },
    calls: heatResources,
    // OS::Heat::Stack calls the public endpoint, as [clients_heat] says.
    callsGateway: true,
    config: config("heat", {
      "heat.conf": {
        DEFAULT: {
          num_engine_workers: workers,
          region_name_for_services: region,
          stack_user_domain_name: domain,
          stack_domain_admin: domainAdmin,
          // Else a stack that takes longer than its user's token is valid, an hour, fails.
          reauthentication_auth_method: "trusts",
          // The engine then calls with trust tokens, from which remote stacks, Magnum and Blazar must create their own trusts.
          allow_trusts_redelegation: true,
          // A stack works for its user with all of the user's roles: no further one is needed to make stacks.
          trusts_delegated_roles: [],
          // What instances are told, which are outside the cluster.
          heat_metadata_server_url: cfnUrl,
          heat_waitcondition_server_url: `${cfnUrl}/v1/waitcondition`,
          server_keystone_endpoint_type: "public",
          environment_dir: `${files}/environment.d`,
          template_dir: `${files}/templates`,
        },
        // An engine works on several resources at a time, some of them with a second connection for a lock.
        database: { max_pool_size: 5, max_overflow: 10, pool_timeout: poolTimeout },
        clients: { endpoint_type: "internalURL" },
        // It asks itself only what instances shall ask it.
        clients_heat: { endpoint_type: "publicURL" },
        clients_keystone: { auth_uri: keystone?.internalUrl ?? "" },
        paste_deploy: { api_paste_config: `${files}/api-paste.ini` },
      },
    }),
  } satisfies ServiceDescription<Config<"heat">>;
}
