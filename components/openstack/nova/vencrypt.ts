import { environmentName } from "../../service/configuration";
import type { Workload } from "../../service/description";
import { certificatesVolume } from "./migration";

const path = "/console-certificates";

/** The key by which QEMU and the console proxy authenticate each other. It opens nothing but consoles. */
export const consoleVolume = {
  "console-certificates": { ...certificatesVolume, path, keys: ["vnc.key", "vnc.crt", "vnc-ca.crt"] },
};

const options = {
  // An instance keeps the scheme that it was started with.
  auth_schemes: "vencrypt,none",
  vencrypt_client_key: `${path}/vnc.key`,
  vencrypt_client_cert: `${path}/vnc.crt`,
  vencrypt_ca_certs: `${path}/vnc-ca.crt`,
};

/** For the console proxy. An operator's own `[vnc]` options win. */
export const vencryptClient = (configured: object = {}): Pick<Workload, "env" | "volumes"> => ({
  env: Object.entries(options)
    .filter(([option]) => !(option in configured))
    .map(([option, value]) => ({ name: environmentName("vnc", option), value })),
  volumes: consoleVolume,
});
