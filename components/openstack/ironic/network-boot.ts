import { environmentName } from "../../service/configuration";
import type { ServiceDescription, Workload } from "../../service/description";
import { keysRules } from "../../service/keys";
import { pythonCommand } from "../../service/program";
import type { MachineNetwork } from "./settings";

/** Has the network's id. Its name would not do: any project could make a second network of that name. */
const secret = "ironic-network";

const file = "network.json";

/**
 * What Ironic and its conductors need for machines that start by PXE. OVN answers their DHCP requests, they fetch iPXE by
 * TFTP, and iPXE fetches the rest by HTTP.
 */
export const networkBoot = (
  network: MachineNetwork,
  region: string,
): Pick<ServiceDescription, "jobs" | "secrets" | "texts"> & Pick<Workload, "env" | "sidecars"> => ({
  jobs: {
    network: {
      command: pythonCommand(
        "provider_network.py",
        "/etc/ironic/ironic.conf",
        region,
        "baremetal",
        `/etc/ironic/${file}`,
        secret,
      ),
      rules: keysRules(secret),
      databases: [],
      dependsOn: ["Job/register"],
    },
  },
  secrets: { network: "filled" },
  texts: { [file]: `${JSON.stringify(network, undefined, 2)}\n` },
  env: ["provisioning", "cleaning", "inspection"].map((use) => ({
    name: environmentName("neutron", `${use}_network`),
    secret,
    key: "id",
  })),
  sidecars: {
    tftp: {
      command: ["/usr/sbin/in.tftpd", "--foreground", "--ipv4", "--user=nobody", "--secure", "/usr/lib/ipxe"],
      // For port 69, and to serve each request as nobody, locked into the folder.
      privileges: { user: 0, capabilities: ["NET_BIND_SERVICE", "SETGID", "SETUID", "SYS_CHROOT"] },
      resources: { requests: { cpu: "5m", memory: "8Mi" }, limits: { memory: "64Mi" } },
    },
  },
});
