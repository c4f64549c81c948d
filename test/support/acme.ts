import { spawn } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { buildGo } from "../../images/tools/go";
import { run } from "../../lib/run";
import { network } from "../../local/node/node";
import { selfSigned } from "./certificate";

/** An authority that speaks ACME, at the address of the local cluster: Pebble, which Let's Encrypt makes for tests. */
export interface AcmeServer {
  /** Its directory. */
  url: string;
  /** Certificate that vouches for its HTTPS, as PEM. */
  ca: string;
  /** What vouches for the certificates that it gives, as PEM. */
  root: () => Promise<string>;
  stop: () => void;
}

export async function startAcmeServer(): Promise<AcmeServer> {
  const program = await buildGo({
    name: "pebble",
    module: "test/support/acme",
    package: "github.com/letsencrypt/pebble/v2/cmd/pebble",
  });
  const folder = mkdtempSync(join(tmpdir(), "genestack-acme-"));
  const [certificate, privateKey, config] = ["server.crt", "server.key", "pebble.json"].map((name) =>
    join(folder, name),
  ) as [string, string, string];
  const ca = await selfSigned(`IP:${network.machine}`, privateKey);
  writeFileSync(certificate, ca);
  const pebble = {
    ...{ listenAddress: `${network.machine}:14000`, managementListenAddress: `${network.machine}:15000` },
    ...{ certificate, privateKey, httpPort: 80, tlsPort: 443 },
    profiles: { default: { description: "three months", validityPeriod: 90 * 86400 } },
  };
  writeFileSync(config, JSON.stringify({ pebble }));
  // It finds the names where pods find them, and asks each page once, at once.
  const server = spawn(program, ["-config", config, "-dnsserver", `${network.dns}:53`], {
    stdio: "ignore",
    env: { ...process.env, PEBBLE_VA_NOSLEEP: "1" },
  });
  return {
    url: `https://${network.machine}:14000/dir`,
    ca,
    // Another one at every start.
    root: () =>
      run("curl", [
        "--silent",
        "--fail",
        "--cacert",
        certificate,
        `https://${network.machine}:15000/roots/0`,
      ]),
    stop: () => {
      server.kill();
      rmSync(folder, { recursive: true });
    },
  };
}
