import { config } from "../../../releases/catalogue/types";
import { environmentName } from "../../service/configuration";
import type { ServiceDescription } from "../../service/description";
import { environment } from "../../service/program";
import { serviceLogin } from "../../service/shared-config";
import type { LibvirtCompute } from "../nova/compute";
import { readOnlySocket } from "../nova/libvirt";
import { libvirtReader, readOnlyUri } from "../nova/libvirt-reader";

export interface InstanceMonitorArgs extends Pick<LibvirtCompute, "nodes"> {
  /** Image with masakari-monitors. */
  image: string;
}

const file = "masakarimonitors.conf";

/** Its user and that user's only role: a compute node may report failures, and gets no account of an administrator. */
const user = "masakari_monitor";

/** Reports servers whose process has crashed, so that Masakari starts them again. */
export function instanceMonitor(
  { image, nodes }: InstanceMonitorArgs,
  region: string,
  keystone: { internalUrl: string },
) {
  const connected = ["grep", "-q", readOnlySocket, "/proc/net/unix"];
  return {
    workloads: {
      instancemonitor: {
        ...libvirtReader(nodes),
        image,
        command: () => [`${environment}/bin/masakari-instancemonitor`, `--config-file=/etc/masakari/${file}`],
        files: [file],
        accounts: false,
        env: [
          { name: environmentName("DEFAULT", "hostname"), field: "spec.nodeName" },
          { name: environmentName("api", "password"), secret: "masakari-monitor", key: "password" },
        ],
        checks: { ready: connected, alive: connected },
      },
    },
    secrets: { monitor: "password" },
    identity: {
      roles: [user],
      users: { [user]: { secret: "monitor", roles: [user], at: { project: user } } },
    },
    policies: { "os_masakari_api:notifications:create": `rule:admin_api or role:${user}` },
    config: config("masakari", {
      [file]: {
        DEFAULT: { use_stderr: true },
        api: { ...serviceLogin(user, keystone), project_name: user, region, api_interface: "internal" },
        libvirt: { connection_uri: readOnlyUri },
      },
    }),
  } satisfies Partial<ServiceDescription<object>>;
}
