import type * as pulumi from "@pulumi/pulumi";
import { type Checked, type Config, config } from "../../../releases/catalogue/types";
import { horizonPlugins } from "../../../releases/services";
import type { Cache } from "../../infrastructure";
import { cacheLogin } from "../../service/cache-access";
import { objectStorageOrigin } from "../../service/ceph-settings";
import { browserUploads, type ServiceDescription, wsgi } from "../../service/description";
import type { InstallContext } from "../../service/install-context";
import { authorityFile } from "../../service/internal-tls";
import { policyCopies, type ShownService } from "../../service/policy-copies";
import { environment, programs, pythonCommand } from "../../service/program";
import { type IdentityService, OpenStackService, type OpenStackServiceArgs } from "../../service/service";
import { portsOf } from "../../service/service-url";
import { objectStorageEgress } from "../../service/storage";
import { hasVolumeBackups } from "../cinder/settings";
import type { KeystoneSpec } from "../keystone/settings";
import { networkOf, type NeutronSpec } from "../neutron/settings";
import type { Network } from "../ovn/network";
import { endpoints, type HorizonSpec } from "./definition";
import { rulePresets } from "./rule-presets";
import { defaultUploadSize, refuseLargerUploads, uploadFolder, uploadVolume } from "./uploads";

/** `Given` is inferred: the configuration as it is written. */
export interface HorizonArgs<Given = {}> extends OpenStackServiceArgs<Checked<"horizon", Given>> {
  keystone: IdentityService;
  /** The services that it shows. */
  services: OpenStackService[];
  /** Names of Keystone's OpenID providers at which people may log in. Default: none. */
  identityProviders?: string[];
  /** Internal URL of RADOS Gateway, without path. Default: there is none. */
  objectStorage?: string;
  /** Largest image or object that a browser may upload. Default: 16Gi. */
  maxUploadSize?: string;
  /** Whether cinder-backup runs. Default: false. */
  volumeBackups?: boolean;
  /** Whether instances have a noVNC console. Default: true. */
  consoles?: boolean;
  /** Neutron's network types and physical networks. Default: the form offers every type. */
  network?: Pick<Network, "tunnel" | "providerNetworks">;
}

/** Horizon: the dashboard. https://docs.openstack.org/horizon/latest/ */
export class Horizon<const Given = {}> extends OpenStackService {
  constructor(name: string, args: HorizonArgs<Given>, opts?: pulumi.ComponentResourceOptions) {
    super("Horizon", name, horizon(args), args, opts);
  }

  static install({
    args,
    opts,
    catalog,
    ...spec
  }: InstallContext<HorizonSpec & KeystoneSpec & NeutronSpec>): Horizon {
    const { services, keystone, nova } = spec.settings;
    return new Horizon(
      "horizon",
      {
        ...args("horizon"),
        services: catalog,
        maxUploadSize: spec.settings.horizon.maxUploadSize,
        identityProviders: Object.keys(keystone.identityProviders ?? {}),
        objectStorage: objectStorageOrigin(spec.settings),
        volumeBackups: hasVolumeBackups(spec),
        consoles: nova.console !== "none",
        network: services.includes("neutron") ? networkOf(spec) : undefined,
      },
      opts,
    );
  }
}

const files = "/var/lib/horizon/static";
const builtMarker = `${files}.built`;
const djangoAdmin = `${environment}/bin/django-admin`;

/** Since 2026.1, each plugin's style sheet is compiled by itself, and magnum-ui's does not import the variables that it uses. */
const importThemeVariables =
  `find ${files} -name container-infra.scss ` +
  `-exec sed -i '1i @import "/{{ THEME_DIR }}/{{ THEME }}/variables";' {} +`;

/** Init containers run again after a node's reboot, when CPU is scarce. The volume still has the files then. */
const buildStaticFiles = (release = ""): string =>
  [
    `if [ -e ${builtMarker} ]; then exit; fi`,
    // collectstatic would keep a file that an interrupted build has truncated.
    `rm -rf ${files}`,
    `${djangoAdmin} collectstatic --noinput --verbosity=0`,
    ...(release < "2026.1" ? [] : [importThemeVariables]),
    pythonCommand("horizon_compress.py").join(" "),
    // After a power loss, the marker must not exist without the files.
    `sync -f ${files}`,
    `touch ${builtMarker}`,
  ].join("; ");

/** Horizon's QoS page asks for rules that Neutron does not have, and that the rule `default` would grant to members. */
const policyAliases = {
  neutron: { create_qos_policy: "rule:create_policy", delete_qos_policy: "rule:delete_policy" },
};

/** A choice beside the form for names and passwords, for browsers, which know Keystone by its public address only. */
const webLogin = (providers: string[], { publicUrl }: Pick<IdentityService, "publicUrl">) => ({
  WEBSSO_ENABLED: true,
  WEBSSO_KEYSTONE_URL: `${publicUrl}/v3`,
  WEBSSO_USE_HTTP_REFERER: false,
  WEBSSO_CHOICES: [["credentials", "Keystone"], ...providers.map((name) => [name, name])],
  WEBSSO_IDP_MAPPING: Object.fromEntries(providers.map((name) => [name, [name, "openid"]])),
});

/** Choices of the administrator's Create Network form. The first type is preselected. */
function networkChoices({ tunnel, providerNetworks }: NonNullable<HorizonArgs["network"]>) {
  const networks = Object.values(providerNetworks);
  return {
    supported_provider_types: [
      tunnel,
      ...(networks.some(({ flat = true }) => flat) ? ["flat"] : []),
      ...(networks.some(({ vlans }) => vlans) ? ["vlan"] : []),
    ],
    physical_networks: Object.keys(providerNetworks),
  };
}

export function horizon({
  namespace,
  publicUrl,
  cache,
  keystone,
  services,
  identityProviders = [],
  volumeBackups = false,
  consoles = true,
  network,
  objectStorage,
  internalTls,
  release,
  maxUploadSize = defaultUploadSize,
}: Pick<
  HorizonArgs,
  | "namespace"
  | "publicUrl"
  | "identityProviders"
  | "volumeBackups"
  | "consoles"
  | "network"
  | "objectStorage"
  | "maxUploadSize"
> & {
  internalTls?: object;
  release?: string;
  cache: Pick<Cache, "servers" | "login">;
  keystone: Pick<IdentityService, "internalUrl" | "publicUrl">;
  services: ShownService[];
}) {
  const { hostname, protocol } = new URL(publicUrl);
  const secure = protocol === "https:";
  const unusedPlugins = Object.entries(horizonPlugins).flatMap(([name, plugin]) =>
    services.some(({ service }) => service === name) ? [] : [plugin],
  );
  const login = cache.login && cacheLogin(cache.login);
  const dashboard = wsgi(
    "horizon_wsgi:load",
    // Most of the time it waits for the answers of others, of which a page in a browser asks several at once.
    // Uploads may take half of the threads.
    {
      port: endpoints.dashboard.port,
      threads: 8,
      uploads: browserUploads,
      health: "/auth/login/",
      healthHost: hostname,
    },
    [
      `--static-map=/static=${files}`,
      // A browser on a slow line takes its files without a thread of the dashboard's.
      "--offload-threads=1",
      // Browsers transfer images and objects through here. A route cannot raise the limit for these alone: it only starts a second timer.
      "--harakiri=3600",
      refuseLargerUploads(maxUploadSize),
      // By default, a client that stalls for 4 s loses its transfer.
      "--socket-timeout=60",
    ],
  );
  return {
    name: "horizon",
    catalog: [],
    databases: {},
    workloads: {
      dashboard: {
        ...dashboard,
        caBundle: objectStorage?.startsWith("https:"),
        // Into the volume that stays while the pod does: a container that is restarted finds them.
        init: {
          files: {
            command: ["/bin/sh", "-euc", buildStaticFiles(release)],
          },
        },
        env: [
          { name: "DJANGO_SETTINGS_MODULE", value: "openstack_dashboard.settings" },
          { name: "PYTHONPATH", value: "/programs" },
          { name: "OS_SETTINGS__SECRET_KEY", secret: "horizon-secret-key", key: "password" },
          { name: "UNUSED_PLUGINS", value: unusedPlugins.join(" ") },
          ...(login?.env ?? []),
        ],
        volumes: {
          programs: programs(
            "local.py",
            "horizon_compress.py",
            "horizon_login.py",
            "horizon_cache.py",
            "horizon_wsgi.py",
          ),
          ...login?.volumes,
          uploads: uploadVolume(maxUploadSize),
        },
      },
    },
    secrets: { "secret-key": "password" },
    migrations: {},
    texts: policyCopies(services, policyAliases),
    egress: objectStorageEgress(objectStorage),
    peers: portsOf(services),
    config: config("horizon", {
      "local_settings.py": {
        settings: {
          ALLOWED_HOSTS: [hostname, `horizon-dashboard.${namespace}.svc`],
          CSRF_TRUSTED_ORIGINS: [publicUrl],
          CSRF_COOKIE_SECURE: secure,
          SESSION_COOKIE_SECURE: secure,
          // No one but the gateway speaks to it then, and the gateway sets the header whatever its clients say.
          // The client's address in the log of logins.
          SECURE_PROXY_ADDR_HEADER: "HTTP_X_FORWARDED_FOR",
          ...(secure ? { SECURE_PROXY_SSL_HEADER: ["HTTP_X_FORWARDED_PROTO", "https"] } : {}),
          // Sessions hold a token and its catalogue, too much for a cookie. Whoever loses a server logs in again.
          CACHES: {
            default: {
              BACKEND: "horizon_cache.TokenCache",
              LOCATION: cache.servers,
              OPTIONS: {
                ...{ ignore_exc: true, connect_timeout: 2, timeout: 2 },
                // A failed pod never leaves the hash ring, or threads would disagree on where a session is.
                // Django tries new session keys until one maps to a running pod.
                retry_attempts: 1_000_000_000,
                retry_timeout: 10,
              },
            },
            // Each pod's own. With those of a pod that has other panels, it would not find its compressed files.
            template_fragments: { BACKEND: "django.core.cache.backends.locmem.LocMemCache" },
          },
          OPENSTACK_KEYSTONE_URL: `${keystone.internalUrl}/v3`,
          OPENSTACK_ENDPOINT_TYPE: "internalURL",
          ...(internalTls ? { OPENSTACK_SSL_CACERT: authorityFile } : {}),
          ...(identityProviders.length > 0 ? webLogin(identityProviders, keystone) : {}),
          // People may be in any domain. Who names none is in the default one.
          OPENSTACK_KEYSTONE_MULTIDOMAIN_SUPPORT: true,
          AUTHENTICATION_URLS: ["horizon_login", "openstack_auth.urls"],
          OPENSTACK_KEYSTONE_MFA_TOTP_ENABLED: true,
          AUTHENTICATION_PLUGINS: [
            "openstack_auth.plugin.totp.TotpPlugin",
            "openstack_auth.plugin.password.PasswordPlugin",
            "openstack_auth.plugin.token.TokenPlugin",
          ],
          // An empty string hides the console tab and its links.
          CONSOLE_TYPE: consoles ? "VNC" : "",
          OPENSTACK_CINDER_FEATURES: { enable_backup: volumeBackups },
          ...(network ? { OPENSTACK_NEUTRON_NETWORK: networkChoices(network) } : {}),
          SECURITY_GROUP_RULES: rulePresets,
          // Heat uses trusts, and ignores the password.
          OPENSTACK_HEAT_STACK: { enable_user_pass: false },
          STATIC_ROOT: files,
          FILE_UPLOAD_TEMP_DIR: uploadFolder,
          // Django's own loggers would write to nobody but administrators, by mail.
          LOGGING: {
            version: 1,
            disable_existing_loggers: false,
            formatters: { line: { format: "%(asctime)s %(levelname)s %(name)s %(message)s" } },
            handlers: { stderr: { class: "logging.StreamHandler", formatter: "line" } },
            root: { handlers: ["stderr"], level: "INFO" },
          },
        },
      },
    }),
  } satisfies ServiceDescription<Config<"horizon">>;
}
