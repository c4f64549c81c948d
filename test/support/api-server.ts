import { spawn } from "node:child_process";
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before } from "node:test";
import { run } from "../../lib/run";
import { apiServer } from "../../local/node/node";
import { issueCertificates } from "../../local/node/pki";
import { eventually } from "./cloud";

export interface ApiServer {
  kubeconfig: string;
  kubectl: (...args: string[]) => Promise<string>;
  signal: (name: NodeJS.Signals) => void;
  stop: () => void;
}

/**
 * A cluster without nodes or controllers, on the loopback. Its context has the same name as the local cluster's.
 *
 * @param certificates the folder of another cluster's certificates, which it then shares. Default: new ones.
 */
export async function startApiServer(folder: string, certificates?: string): Promise<ApiServer> {
  const pki = join(folder, "pki");
  if (certificates) cpSync(certificates, pki, { recursive: true });
  else await issueCertificates(pki);
  const [client, peer] = ["http://127.0.0.1:22379", "http://127.0.0.1:22380"];
  const flags = {
    etcd: {
      "data-dir": join(folder, "etcd"),
      "listen-client-urls": client,
      "advertise-client-urls": client,
      "listen-peer-urls": peer,
    },
    "kube-apiserver": {
      "etcd-servers": client,
      "bind-address": "127.0.0.1",
      "advertise-address": "192.0.2.1",
      "endpoint-reconciler-type": "none",
      "secure-port": "26443",
      "allow-privileged": "true",
      // No pod could answer.
      "disable-admission-plugins": "MutatingAdmissionWebhook,ValidatingAdmissionWebhook",
      "service-cluster-ip-range": "10.96.0.0/16",
      "tls-cert-file": join(pki, "apiserver.crt"),
      "tls-private-key-file": join(pki, "apiserver.key"),
      "client-ca-file": join(pki, "ca.crt"),
      "service-account-issuer": "https://kubernetes.default.svc",
      "service-account-key-file": join(pki, "service-accounts.pub"),
      "service-account-signing-key-file": join(pki, "service-accounts.key"),
    },
  };
  const processes = Object.entries(flags).map(([program, values]) =>
    spawn(
      program,
      Object.entries(values).map(([name, value]) => `--${name}=${value}`),
      { stdio: "ignore" },
    ),
  );
  const signal = (name) => processes.forEach((process) => process.kill(name));
  const stop = () => signal("SIGKILL");
  const kubeconfig = join(folder, "kubeconfig");
  const local = readFileSync(join(pki, "admin.kubeconfig"), "utf8");
  writeFileSync(kubeconfig, local.replace(apiServer(), "https://127.0.0.1:26443"));
  const kubectl = (...args: string[]) => run("kubectl", ["--kubeconfig", kubeconfig, ...args]);
  await eventually("the API server", 120, () => kubectl("get", "namespace", "kube-system")).catch(
    (error: unknown) => {
      stop();
      throw error;
    },
  );
  return { kubeconfig, kubectl, signal, stop };
}

/** Starts one for the tests of a file, and makes it the cluster of their commands. */
export function useApiServer(): void {
  const folder = mkdtempSync(join(tmpdir(), "genestack-api-server-"));
  let server: ApiServer | undefined;
  before(async () => {
    server = await startApiServer(folder);
    process.env.KUBECONFIG = server.kubeconfig;
    await server.kubectl("create", "namespace", "openstack");
  });
  after(() => {
    server?.stop();
    rmSync(folder, { recursive: true });
  });
}
