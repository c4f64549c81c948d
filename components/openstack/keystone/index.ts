import * as pulumi from "@pulumi/pulumi";
import { type Checked, type Config, config as options } from "../../../releases/catalogue/types";
import { images } from "../../../releases/images";
import type { Cache } from "../../infrastructure";
import { objectStorageUser } from "../../service/ceph-settings";
import { type Pod, type ServiceDescription, type Workload, wsgi } from "../../service/description";
import type { InstallContext } from "../../service/install-context";
import { keysPod } from "../../service/keys";
import { environment, programs, pythonCommand } from "../../service/program";
import { administrator, userOptions } from "../../service/registration";
import { type IdentityService, OpenStackService, type OpenStackServiceArgs } from "../../service/service";
import { originOf } from "../../service/service-url";
import { serviceDomain } from "../../service/shared-config";
import { endpoints } from "./definition";
import { federation, type IdentityProviders } from "./identity-providers";
import { domainAccess, domainFiles, domainOptions, type LdapDomains, ldapPorts } from "./ldap-domains";
import type { KeystoneSpec } from "./settings";
import { withCacheLogin } from "./token-cache";

/** Keystone has no other service before it. `Given` is inferred: the configuration as it is written. */
export interface KeystoneArgs<Given = {}> extends Omit<
  OpenStackServiceArgs<Checked<"keystone", Given>>,
  "keystone"
> {
  /** All services that are deployed: others of this namespace go out of the catalogue. Default: nothing goes. */
  services?: string[];
  /**
   * What must be ready before anything goes out of the catalogue: all who may look for it there. With a new region that
   * is every service.
   */
  clients?: pulumi.Input<pulumi.Resource[]>;
  /** Domains whose people are in LDAP, by name. */
  domains?: LdapDomains;
  /**
   * OpenID providers at which people log in, by name. Those that were here before are disabled: to take the last one away,
   * leave {}. Default: Keystone's are left alone.
   */
  identityProviders?: IdentityProviders;
  /** Image of Apache with mod_auth_openidc, which providers need, as they need `proxyImage`. */
  apacheImage?: string;
  /** URLs of dashboards from which people may log in at a provider. */
  dashboards?: string[];
}

/** Keystone: who may do what, and where the services are. https://docs.openstack.org/keystone/latest/ */
export class Keystone<const Given = {}> extends OpenStackService implements IdentityService {
  readonly region: string;
  /** Secret with the administrator's password under `password`. */
  readonly adminSecret = "keystone-admin";

  constructor(name: string, args: KeystoneArgs<Given>, opts?: pulumi.ComponentResourceOptions) {
    const transformations = [deregisterAfter(args.clients ?? [])];
    super("Keystone", name, keystone(args), args, pulumi.mergeOptions({ transformations }, opts));
    this.region = args.region;
  }

  /** Password of user `admin`. Secret output. */
  get adminPassword(): pulumi.Output<string> {
    return this.credentials("admin").password;
  }

  static install({ settings, args, opts, all, publicUrlOf }: InstallContext<KeystoneSpec>): Keystone {
    const { services, keystone, imageRegistry, ceph } = settings;
    return new Keystone(
      "keystone",
      {
        ...args("keystone"),
        services: [...services, ...(ceph.objectStorage ? [objectStorageUser] : [])],
        clients: pulumi
          .output(all.then((clients) => clients.map(({ ready }) => ready)))
          .apply((ready) => ready.flat()),
        // Checked as `config` is.
        domains: keystone.domains as unknown as LdapDomains | undefined,
        identityProviders: keystone.identityProviders,
        apacheImage: images(imageRegistry).apache,
        dashboards: services.includes("horizon") ? [publicUrlOf("horizon")] : [],
      },
      opts,
    );
  }
}

function deregisterAfter(clients: pulumi.Input<pulumi.Resource[]>): pulumi.ResourceTransformation {
  return ({ props, opts }) => {
    if (props.kind !== "Job" || props.metadata.labels?.["app.kubernetes.io/component"] !== "deregister")
      return undefined;
    const { dependsOn = [] } = opts as { dependsOn?: pulumi.Input<pulumi.Resource[]> };
    const all = pulumi.all([dependsOn, clients]).apply((both) => both.flat());
    return { props, opts: { ...opts, dependsOn: all } };
  };
}

const keystoneManage = `${environment}/bin/keystone-manage`;

/** Hours between two rotations. */
const rotation = 12;
const fernet = { secret: "keystone-fernet-keys", schedule: `0 */${rotation} * * *` };

/**
 * Services may use a token for a while after it has expired. A key must decrypt for that long after its time as
 * primary; beside those keys there are one staged and one primary.
 */
function fernetKeys(config: Config<"keystone"> = {}): number {
  const { expiration = 3600, allow_expired_window = 48 * 3600 } = config["keystone.conf"]?.token ?? {};
  return Math.ceil((expiration + allow_expired_window) / (rotation * 3600)) + 2;
}

/** Staged, primary, and two older keys: a backup that spans a rotation has rows from before it, and keys from after it. */
const credential = { secret: "keystone-credential-keys", keys: "4", schedule: "30 3 1 * *" };

const fernetVolume = { "fernet-keys": { path: "/etc/keystone-keys/fernet", secret: fernet.secret } };
const credentialVolume = {
  "credential-keys": { path: "/etc/keystone-keys/credential", secret: credential.secret },
};

/** Options of [identity] for bcrypt. Other algorithms take longer passwords, and count their rounds otherwise. */
function passwordHashes(config: Config<"keystone"> = {}): {
  max_password_length?: number;
  password_hash_rounds?: number;
} {
  const { password_hash_algorithm = "bcrypt" } = config["keystone.conf"]?.identity ?? {};
  if (password_hash_algorithm !== "bcrypt") return {};
  return {
    // By Keystone's own limit, which is higher, each login would be a warning.
    max_password_length: 72,
    // Most of what a login costs. This is OWASP's least; with Keystone's default, 12, it takes four times as long.
    // https://cheatsheetseries.owasp.org/cheatsheets/Password_Storage_Cheat_Sheet.html
    password_hash_rounds: 10,
  };
}

/**
 * Keystone's defaults, and TOTP: Keystone silently drops a method that is not listed here from a user's MFA rules. Tokens
 * store methods by their position, so new ones go last.
 */
const authMethods = (federated: string[] = [], release = ""): string[] => [
  "external",
  "password",
  "token",
  "oauth1",
  "mapped",
  "application_credential",
  ...federated,
  ...(release < "2026.2" ? [] : ["ec2credential"]),
  "totp",
];

const apiPort = endpoints.api.port;

/** What decides on Keystone's description. */
type Given = Pick<
  KeystoneArgs,
  | "namespace"
  | "region"
  | "publicUrl"
  | "config"
  | "services"
  | "domains"
  | "identityProviders"
  | "dashboards"
  | "proxyImage"
  | "apacheImage"
> & { internalTls?: object; release?: string; cache?: Pick<Cache, "login"> };

function apiWorkload(release = ""): Workload {
  const options = {
    port: apiPort,
    health: "/healthcheck",
    threads: 2,
    loadPolicies: "keystone_totp:load_policies",
    replicaReads: { keystone: "all" },
  } as const;
  return release < "2024.2"
    ? wsgi("keystone_api:application=", { ...options, volumes: { programs: programs("keystone_api.py") } })
    : wsgi("keystone_totp:load", { ...options, volumes: { programs: programs("keystone_totp.py") } });
}

export function keystone({
  namespace,
  region,
  publicUrl,
  config,
  services,
  domains = {},
  identityProviders,
  internalTls,
  release,
  audit,
  cache,
  ...further
}: Given & { audit?: boolean }) {
  const keys = fernetKeys(config);
  const api = apiWorkload(release);
  const internalUrl = originOf("keystone-api", apiPort, { namespace, internalTls });
  const internal = `${internalUrl}/v3`;
  const itself = { internalUrl, adminSecret: "keystone-admin" };
  const providers: Partial<ReturnType<typeof federation>> = identityProviders
    ? federation({ identityProviders, publicUrl, port: apiPort, ...further }, itself)
    : {};
  const afterwards: Record<string, Pod> = {
    "db-contract": { command: [keystoneManage, "db_sync", "--contract"] },
    ...providers.afterwards,
  };
  if (services)
    afterwards.deregister = {
      command: pythonCommand("deregister.py", region, namespace, serviceDomain, ...services),
      env: administrator(itself),
    };
  const { volumes, ...ldap } = domainAccess(domains);
  return {
    name: "keystone",
    catalog: [{ type: endpoints.api.type, name: "keystone", workload: "api", path: "/v3" }],
    databases: { keystone: "database" },
    caching: true,
    workloads: {
      api: withCacheLogin(cache?.login, {
        ...api,
        ...ldap,
        volumes: { ...api.volumes, ...fernetVolume, ...credentialVolume, ...volumes },
        sidecars: providers.sidecars,
      }),
    },
    overlays: domainFiles(domains),
    egress: [...ldapPorts(domains), ...(providers.egress ?? [])],
    programs: providers.programs,
    secrets: {
      admin: "password",
      "fernet-keys": "filled",
      "credential-keys": "filled",
      ...providers.secrets,
    },
    migrations: { "db-sync": [keystoneManage, "db_sync", "--expand"] },
    scriptTargets: { "deregister.py": ["keystone"], "identity_providers.py": ["keystone"] },
    jobOptions: {
      bootstrap: [
        "assignment.driver",
        "catalog.driver",
        "identity.default_domain_id",
        "identity.driver",
        "resource.driver",
        "role.driver",
      ],
    },
    jobs: {
      "fernet-setup": keysPod("setup", fernet.secret, `${keys}`),
      "credential-setup": keysPod("setup", credential.secret, credential.keys),
      bootstrap: withCacheLogin(cache?.login, {
        command: pythonCommand("bootstrap.py", JSON.stringify(userOptions), ...Object.keys(domains)),
        dependsOn: ["Job/db-sync", "Job/fernet-setup", "Job/credential-setup"],
        env: [
          { name: "OS_BOOTSTRAP_PASSWORD", secret: "keystone-admin", key: "password" },
          { name: "OS_BOOTSTRAP_REGION_ID", value: region },
          { name: "OS_BOOTSTRAP_ADMIN_URL", value: internal },
          { name: "OS_BOOTSTRAP_INTERNAL_URL", value: internal },
          { name: "OS_BOOTSTRAP_PUBLIC_URL", value: `${publicUrl}/v3` },
        ],
        volumes: { ...fernetVolume, ...credentialVolume },
      }),
    },
    afterwards,
    cronJobs: {
      // Those that have expired, or were deleted.
      "trust-flush": withCacheLogin(cache?.login, {
        schedule: "20 3 * * *",
        command: [keystoneManage, "trust_flush"],
        // Without any of them, Keystone's programs give up at their start.
        volumes: { ...fernetVolume, ...credentialVolume },
      }),
      "fernet-rotate": {
        schedule: fernet.schedule,
        ...keysPod("rotate", fernet.secret, `${keys}`),
      },
      "credential-rotate": withCacheLogin(cache?.login, {
        schedule: credential.schedule,
        // What the key that goes has encrypted is encrypted anew before; where that fails, nothing rotates.
        init: { migrate: { command: [keystoneManage, "credential_migrate"] } },
        ...keysPod("rotate", credential.secret, credential.keys),
        volumes: { ...fernetVolume, ...credentialVolume },
      }),
    },
    config: options("keystone", {
      "keystone.conf": {
        DEFAULT: {
          // A mounted Secret is always readable by all users of its pod, of whom there is one.
          default_log_levels: [
            "sqlalchemy=WARN",
            "stevedore=WARN",
            "urllib3.connectionpool=WARN",
            "dogpile.core.dogpile=INFO",
            "keystone.common.fernet_utils=ERROR",
          ],
          // The default also omits successful logins.
          ...(audit ? { notification_opt_out: ["identity.authenticate.pending"] } : {}),
        },
        ...(audit ? { oslo_messaging_notifications: { driver: ["log"] } } : {}),
        // Lists of federation's service providers are read after their session has ended, and keep its connection until
        // Python collects them.
        database: { max_overflow: 4 },
        identity: { ...passwordHashes(config), ...domainOptions(domains) },
        auth: { methods: authMethods(providers.methods, release) },
        // Short, because anybody who knows a user's name can lock that user out. See `userOptions` for the exemptions.
        security_compliance: { lockout_failure_attempts: 10, lockout_duration: 300 },
        ...providers.config,
        token: { provider: "fernet" },
        fernet_tokens: {
          key_repository: fernetVolume["fernet-keys"].path,
          max_active_keys: keys,
        },
        // Receipts of multi-factor authentication share the tokens' keys, as they do by default.
        fernet_receipts: {
          key_repository: fernetVolume["fernet-keys"].path,
          max_active_keys: keys,
        },
        credential: { key_repository: credentialVolume["credential-keys"].path },
      },
    }),
  } satisfies ServiceDescription<Config<"keystone">>;
}
