import { keysRules } from "./keys";
import { isRecent, programs, pythonCommand } from "./program";
import type { PodValues, WorkloadValues } from "./values";

/* Per-node certificates: scripts/node_ca.py. Each service has its own CA, so a key for OVN does not open libvirt. */

interface Issuer {
  service: string;
  namespace: string;
  /** Any OpenStack image, for Python and OpenSSL. */
  image?: string;
}

interface NodeCaArgs extends Issuer {
  /** Regular expression for the service accounts of the node agents. */
  accounts: string;
  /** File in the CA's pod with the certificate by which nodes verify their peers. Default: the CA's own. */
  trust?: string;
  /** DNS name in the certificates; `{address}` is the node's, with dashes. Default: none. */
  hostname?: string;
}

const folder = "/node-identity";
const prefix = `${folder}/node`;

/** Where a node agent finds its files. */
export const nodeIdentity = {
  prefix,
  key: `${prefix}.key`,
  certificate: `${prefix}.crt`,
  ca: `${prefix}-ca.crt`,
};
export const nodeIdentityVolume = { "node-identity": { path: folder, memory: true } } as const;

export const nodeCaVolume = (service: string): { path: string; secret: string } => ({
  path: "/node-ca",
  secret: `${service}-node-ca`,
});

const signerName = ({ service, namespace }: Issuer): string => `genestack.internal/${namespace}-${service}`;
const apiGroups = ["certificates.k8s.io"];
const requests = "certificatesigningrequests";

/** The Job `create-node-ca`. */
export function nodeCaJob({ service, image }: Issuer): PodValues {
  const { secret } = nodeCaVolume(service);
  return {
    image,
    command: pythonCommand("node_ca.py", "create", secret),
    rules: keysRules(secret),
    volumes: { programs: programs("node_ca.py") },
  };
}

/** The Deployment `node-ca`. */
export function nodeCaWorkload(args: NodeCaArgs): WorkloadValues {
  const ca = nodeCaVolume(args.service);
  const { image, accounts, trust = `${ca.path}/ca.crt`, hostname } = args;
  const name = signerName(args);
  const isPolling = isRecent("/tmp/heartbeat");
  return {
    image,
    command: pythonCommand("node_ca.py", "serve", JSON.stringify({ name, accounts, trust, hostname })),
    checks: { ready: isPolling, alive: isPolling },
    // It has no state, and as PID 1 it ignores SIGTERM.
    gracePeriod: 1,
    rules: [{ apiGroups: [""], resources: ["pods"], verbs: ["get"] }],
    clusterRules: [
      { apiGroups, resources: [requests], verbs: ["list"] },
      { apiGroups, resources: [`${requests}/approval`, `${requests}/status`], verbs: ["patch"] },
      { apiGroups, resources: ["signers"], resourceNames: [name], verbs: ["approve", "sign"] },
    ],
    dependsOn: ["Job/create-node-ca"],
    volumes: { ca, programs: programs("node_ca.py") },
  };
}

/** Makes a node agent, which runs as root, request its certificate whenever its pod starts. */
export function withNodeCertificate<Agent extends Pick<PodValues, "init" | "volumes">>(
  agent: Agent,
  issuer: Issuer,
): Agent {
  const { init, volumes } = agent;
  const command = pythonCommand("node_certificate.py", signerName(issuer), prefix);
  return {
    ...agent,
    init: { ...init, certificate: { image: issuer.image, command } },
    clusterRules: [{ apiGroups, resources: [requests], verbs: ["create", "get"] }],
    volumes: {
      ...volumes,
      ...nodeIdentityVolume,
      programs: programs(...(volumes?.programs?.files ?? []), "node_certificate.py"),
    },
  };
}
