import type { DatabaseAccount } from "../infrastructure";
import { programs, programText, pythonCommand } from "../service/program";
import type { OpenStackService } from "../service/service";
import type { WorkloadValues } from "../service/values";
import type { MonitoringArgs } from "./monitoring";

export const openstackExporterPort = 9180;

const script = "openstack_exporter.py";
const settingsFile = "queries.json";

export const measuredServices = ({ services }: MonitoringArgs): OpenStackService[] =>
  services.filter(({ metrics }) => metrics);

export const readableColumns = (args: MonitoringArgs): Record<string, string[]> =>
  Object.assign({}, ...measuredServices(args).map(({ metrics }) => metrics!.columns));

/** Undefined if no installed service has metrics. */
export function openstackExporter(
  args: MonitoringArgs,
  { host, port, readerPort = port, user, secretName, passwordKey }: DatabaseAccount,
): { workload: WorkloadValues; files: Record<string, string> } | undefined {
  const services = measuredServices(args);
  if (services.length === 0) return undefined;
  const settings = {
    port: openstackExporterPort,
    // MariaDB's certificate does not name the proxy, and its CA signs no other server's.
    database: { host, port: readerPort, user, ssl: { ca: "/etc/ca/ca.crt", check_hostname: false } },
    queries: Object.fromEntries(services.map(({ service, metrics }) => [service, metrics!.queries])),
  };
  // prometheus_client comes with oslo.messaging, which Keystone has and Placement does not.
  const { image } = args.services.find(({ service }) => service === "keystone") ?? services[0]!;
  return {
    files: { [script]: programText(script), [settingsFile]: JSON.stringify(settings, null, 1) },
    workload: {
      image,
      command: pythonCommand(script, `/etc/exporter/${settingsFile}`),
      env: [{ name: "DATABASE_PASSWORD", secret: secretName, key: passwordKey }],
      port: openstackExporterPort,
      volumes: {
        ca: { path: "/etc/ca", secret: args.database.trust },
        configuration: { path: "/etc/exporter", files: [settingsFile] },
        programs: programs(script),
      },
    },
  };
}
