import { spawn } from "node:child_process";
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { run } from "../../lib/run";
import { kubeconfig as localKubeconfig } from "../../local/kubeconfig";
import { apiServer } from "../../local/node/node";
import { pki } from "../../local/node/pki";
import { eventually } from "./cloud";

export interface ApiServer {
  kubeconfig: string;
  kubectl: (...args: string[]) => Promise<string>;
  signal: (name: NodeJS.Signals) => void;
  stop: () => void;
}

/**
 * A second cluster, without nodes, on the loopback. It has the local cluster's certificates and context name, so only its
 * contents tell the two apart.
 */
export async function startApiServer(folder: string): Promise<ApiServer> {
  mkdirSync(folder, { recursive: true });
  const copy = (name: string) => {
    copyFileSync(join(pki, name), join(folder, name));
    return join(folder, name);
  };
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
      "service-cluster-ip-range": "10.96.0.0/16",
      "tls-cert-file": copy("apiserver.crt"),
      "tls-private-key-file": copy("apiserver.key"),
      "client-ca-file": copy("ca.crt"),
      "service-account-issuer": "https://kubernetes.default.svc",
      "service-account-key-file": copy("service-accounts.pub"),
      "service-account-signing-key-file": copy("service-accounts.key"),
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
  const local = readFileSync(localKubeconfig, "utf8");
  writeFileSync(kubeconfig, local.replace(apiServer(), "https://127.0.0.1:26443"));
  const kubectl = (...args: string[]) => run("kubectl", ["--kubeconfig", kubeconfig, ...args]);
  await eventually("the second API server", 120, () => kubectl("get", "namespace", "kube-system")).catch(
    (error: unknown) => {
      stop();
      throw error;
    },
  );
  return { kubeconfig, kubectl, signal, stop };
}
