import type { ServiceDescription, Workload } from "../../service/description";
import {
  nodeCaJob,
  nodeCaWorkload,
  nodeIdentity,
  nodeIdentityVolume,
  withNodeCertificate,
} from "../../service/node-ca";
import type { LibvirtCompute } from "./compute";
import { certificatesVolume } from "./migration";

/** Read by libvirt.sh and server_files.py, which then neither use nor trust the shared libvirt key. */
const identity = { name: "LIBVIRT_IDENTITY", value: nodeIdentity.prefix };

/** Gives libvirt and nova-compute a certificate per node, and adds their CA. */
export function nodeCertificates(
  agents: Record<string, Workload>,
  { clusterDomain = "cluster.local", migrationNetwork }: LibvirtCompute,
  { namespace, image }: { namespace: string; image?: string },
): Required<Pick<ServiceDescription, "workloads" | "jobs" | "secrets">> {
  const issuer = { service: "nova", namespace, image };
  const ca = nodeCaWorkload({
    ...issuer,
    accounts: "nova-libvirt|nova-compute(-.+)?",
    // Kubernetes does not know a node's address in the migration network.
    hostname: `${migrationNetwork ? "*" : "{address}"}.${namespace}.pod.${clusterDomain}`,
  });
  const certified = Object.entries(agents).map(([name, agent]) => [
    name,
    withNodeCertificate(withoutSharedKey(agent), issuer),
  ]);
  return {
    workloads: {
      ...Object.fromEntries(certified),
      "node-ca": { ...ca, command: () => ca.command, accounts: false, files: [], scales: "by hand" },
    },
    jobs: { "create-node-ca": { ...nodeCaJob(issuer), accounts: false, files: [] } },
    secrets: { "node-ca": "filled" },
  };
}

function withoutSharedKey(agent: Workload): Workload {
  const certificates = { ...certificatesVolume, keys: ["qemu.key", "qemu.crt", "qemu-ca.crt"] };
  const files = agent.sidecars?.files;
  return {
    ...agent,
    env: [...agent.env!, identity],
    dependsOn: [...(agent.dependsOn ?? []), "Deployment/node-ca"],
    volumes: { ...agent.volumes, certificates },
    sidecars: files && {
      files: {
        ...files,
        env: [...files.env!, identity],
        volumes: { ...files.volumes, "files-certificates": certificates, ...nodeIdentityVolume },
      },
    },
  };
}
