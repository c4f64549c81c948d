import * as pulumi from "@pulumi/pulumi";
import { type Checked, type Config, config as options } from "../../../releases/catalogue/types";
import { skylinePages } from "../../../releases/services";
import { caBundleFile } from "../../service/ca-bundle";
import { objectStorageOrigin } from "../../service/ceph-settings";
import { browserUploads, type Pod, type ServiceDescription } from "../../service/description";
import type { InstallContext } from "../../service/install-context";
import { policyCopies, type ShownService } from "../../service/policy-copies";
import { environment, portBehindProxy, PROGRAMS, pythonCommand } from "../../service/program";
import { type IdentityService, OpenStackService, type OpenStackServiceArgs } from "../../service/service";
import { originOf, portsOf } from "../../service/service-url";
import { serviceDomain, serviceProject } from "../../service/shared-config";
import { objectStorageEgress } from "../../service/storage";
import { endpoints } from "./definition";
import { nginxConfiguration } from "./nginx";

/** `Given` is inferred: the configuration as it is written. */
export interface SkylineArgs<Given = {}> extends OpenStackServiceArgs<Checked<"skyline", Given>> {
  keystone: IdentityService;
  /** The services that it shows. Its pods wait for them: nginx wants to know their addresses when it starts. */
  services: OpenStackService[];
  /** Internal URL of RADOS Gateway, without path. Default: there is none. */
  objectStorage?: string;
}

/** Skyline: a console in the browser, and an API for it. https://docs.openstack.org/skyline-apiserver/latest/ */
export class Skyline<const Given = {}> extends OpenStackService {
  constructor(name: string, args: SkylineArgs<Given>, opts?: pulumi.ComponentResourceOptions) {
    const after = pulumi.all(args.services.map(({ ready }) => ready)).apply((all) => all.flat());
    super("Skyline", name, skyline(args), { ...args, after }, opts);
  }

  static install({ args, opts, catalog, settings }: InstallContext): Skyline {
    return new Skyline(
      "skyline",
      { ...args("skyline"), services: catalog, objectStorage: objectStorageOrigin(settings) },
      opts,
    );
  }
}

const files = { port: endpoints.console.port, root: "/var/lib/skyline/console" };
const apiPort = 9998;

/** Of each process of the API. */
const databaseConnections = 2;

/** What Skyline's own programs have beside the configuration. */
const programs: Pick<Pod, "files" | "env" | "volumes"> = {
  files: ["skyline.yaml"],
  env: [
    { name: "OS_DEFAULT__SECRET_KEY", secret: "skyline-secret-key", key: "password" },
    { name: "OS_OPENSTACK__SYSTEM_USER_PASSWORD", secret: "skyline-keystone", key: "password" },
    { name: "DATABASE_CONNECTIONS", value: `${databaseConnections}` },
  ],
  volumes: { complete: { path: "/run/skyline", memory: true, sizeLimit: "1Mi" } },
};

export function skyline({
  namespace,
  region,
  publicUrl,
  nodePort,
  workers = 1,
  config,
  keystone,
  services,
  objectStorage,
  internalTls,
  gatewayCa,
  release = "",
}: Pick<
  SkylineArgs,
  "namespace" | "region" | "publicUrl" | "nodePort" | "workers" | "config" | "objectStorage" | "gatewayCa"
> & {
  internalTls?: object;
  release?: string;
  keystone: Pick<IdentityService, "internalUrl">;
  services: ShownService[];
}) {
  const secure = publicUrl.startsWith("https:");
  const urls: Record<string, string> = Object.assign({}, ...services.map(({ endpoints }) => endpoints));
  const deployed = Object.fromEntries(
    Object.keys(urls).flatMap((type) => (skylinePages[type] ? [[type, skylinePages[type]]] : [])),
  );
  if (objectStorage) deployed["object-store"] = "swift";
  const { service_mapping = deployed, nginx_prefix = "/api/openstack" } =
    config?.["skyline.yaml"]?.openstack ?? {};
  // The console knows which version it asks for.
  const paths = Object.entries(service_mapping).flatMap(([type, service]) =>
    urls[type] ? [[`${nginx_prefix}/${region.toLowerCase()}/${service}`, new URL(urls[type]).origin]] : [],
  );
  const swift = service_mapping["object-store"];
  if (objectStorage && swift)
    paths.push([`${nginx_prefix}/${region.toLowerCase()}/${swift}`, `${objectStorage}/swift`]);
  const hasTlsUpstreams = Boolean(internalTls) || objectStorage?.startsWith("https:");
  const authority = caBundleFile({ internalTls, gatewayCa }) ?? "/etc/ssl/certs/ca-certificates.crt";
  const policies = policyCopies(services);
  // Since 2025.2 it passes the URL to SQLAlchemy, whose default driver is not installed.
  const dialect = release < "2025.2" ? "mysql" : "mysql+pymysql";
  return {
    name: "skyline",
    catalog: [],
    databases: { skyline: { group: "default", option: "database_url", dialect } },
    workloads: {
      console: {
        // Where Python has the files depends on its version.
        command: () => [
          "/bin/sh",
          "-euc",
          `ln -sfn ${environment}/lib/python3*/site-packages/skyline_console/static ${files.root}; ` +
            "exec nginx -e /dev/stderr -c /etc/skyline/nginx.conf",
        ],
        port: files.port,
        health: "/healthcheck",
        // nginx streams them to the proxy of another workload, which decides.
        uploads: browserUploads,
        databases: [],
        stateless: true,
        files: ["nginx.conf"],
        caBundle: hasTlsUpstreams,
        dependsOn: ["Service/api"],
      },
      api: {
        // As many as a process has connections to the database.
        requests: (workers) => databaseConnections * workers,
        command: (workers, port = apiPort) => [
          `${environment}/bin/gunicorn`,
          "--config",
          `${PROGRAMS}/skyline.py`,
          `--bind=0.0.0.0:${port}`,
          `--workers=${workers}`,
          "--worker-class=uvicorn.workers.UvicornWorker",
          // A worker that asks Keystone does nothing else meanwhile.
          "--timeout=300",
          "--graceful-timeout=50",
          "--access-logfile=-",
          "skyline_apiserver.main:app",
        ],
        port: apiPort,
        health: "/docs",
        // Its connection pool opens at startup and does not retry.
        awaitsDatabase: true,
        stateless: true,
        ...programs,
        files: ["skyline.yaml", ...Object.keys(policies)],
      },
    },
    migrations: {},
    jobOptions: {},
    jobs: { "db-sync": { command: pythonCommand("skyline.py"), ...programs } },
    secrets: { keystone: "password", "secret-key": "password" },
    identity: { users: { skyline: { secret: "keystone", roles: ["admin"] } } },
    egress: objectStorageEgress(objectStorage),
    peers: [apiPort, ...portsOf(services)],
    texts: {
      ...policies,
      "nginx.conf": nginxConfiguration({
        ...{ ...files, workers, secure },
        ...(hasTlsUpstreams && { authority }),
        ...(internalTls ? { port: portBehindProxy(files.port) } : {}),
        direct: nodePort !== undefined,
        api: originOf("skyline-api", apiPort, { namespace, internalTls }),
        services: Object.fromEntries(paths),
      }),
    },
    config: options("skyline", {
      "skyline.yaml": {
        default: {
          // To standard output, in other words.
          log_dir: "/dev",
          log_file: "stdout",
          ssl_enabled: secure,
          policy_file_path: "/etc/skyline",
        },
        openstack: {
          keystone_url: `${keystone.internalUrl}/v3/`,
          interface_type: "internal",
          default_region: region,
          sso_region: region,
          system_user_name: "skyline",
          system_user_domain: serviceDomain,
          system_project: serviceProject,
          system_project_domain: serviceDomain,
          service_mapping,
          // Domains of no people, which the log-in page does not offer.
          base_domains: [serviceDomain, "heat"],
        },
      },
    }),
  } satisfies ServiceDescription<Config<"skyline">>;
}
