import { environmentName } from "../../service/configuration";
import type { Workload } from "../../service/description";
import { certificatesVolume } from "./migration";

const path = "/console-certificates";

/** The key by which QEMU and the console proxy authenticate each other. It opens nothing but consoles. */
export const consoleVolume = {
  vencrypt: { ...certificatesVolume, path, keys: ["vnc.key", "vnc.crt", "vnc-ca.crt"] },
};

const certificateOptions = {
  vencrypt_client_key: `${path}/vnc.key`,
  vencrypt_client_cert: `${path}/vnc.crt`,
  vencrypt_ca_certs: `${path}/vnc-ca.crt`,
};

// An instance keeps the scheme that it was started with.
const options = { auth_schemes: "vencrypt,none", ...certificateOptions };

/** False if the operator's `[vnc]` options keep the proxy from presenting the stack's certificate. QEMU must not require it then. */
export const usesVencrypt = (configured: { auth_schemes?: unknown } = {}): boolean =>
  String(configured.auth_schemes ?? options.auth_schemes).includes("vencrypt") &&
  !Object.keys(certificateOptions).some((option) => option in configured);

/** For the console proxy. The operator's `auth_schemes` wins. */
export const vencryptClient = (configured: object = {}): Pick<Workload, "env" | "volumes"> => ({
  env: Object.entries(options)
    .filter(([option]) => !(option in configured))
    .map(([option, value]) => ({ name: environmentName("vnc", option), value })),
  volumes: consoleVolume,
});
