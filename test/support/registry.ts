import { spawn } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { project } from "../../lib/paths";
import { run } from "../../lib/run";
import { registryConfig } from "../../local/node/registry";
import { selfSigned } from "./certificate";

/** A container registry on the loopback, empty at first. */
export interface Registry {
  /** `127.0.0.1:port` */
  host: string;
  /** What skopeo needs in its environment to be logged in with a password. */
  login: (password: string) => Record<string, string>;
  stop: () => void;
}

export const username = "operator";
export const password = "correct";

/** Starts Debian's docker-registry, for which one has to log in. It keeps its images in a folder of its own. */
export async function startRegistry(): Promise<Registry> {
  const folder = await prepareFolder();
  const host = `127.0.0.1:${await freePort()}`;
  const users = join(folder, "htpasswd");
  writeFileSync(users, await run("htpasswd", ["-Bbn", username, password]));
  const config = { ...registryConfig(folder, host), auth: { htpasswd: { realm: "test", path: users } } };
  const stop = await serve(folder, host, config);
  return { host, login: (secret) => loginTo(host, secret, folder), stop };
}

/** A registry with HTTPS and without credentials. */
export interface TlsRegistry {
  host: string;
  /** Its self-signed certificate, as PEM. */
  certificate: string;
  stop: () => void;
}

/** Starts one at an address of this machine. */
export async function startTlsRegistry(address: string, port: number): Promise<TlsRegistry> {
  const folder = await prepareFolder();
  const host = `${address}:${port}`;
  const tls = { certificate: join(folder, "tls.crt"), key: join(folder, "tls.key") };
  const certificate = await selfSigned(`IP:${address}`, tls.key);
  writeFileSync(tls.certificate, certificate);
  const stop = await serve(folder, host, { ...registryConfig(folder, host), http: { addr: host, tls } });
  return { host, certificate, stop };
}

async function prepareFolder(): Promise<string> {
  await run("sh", [join(project, "lib/prerequisites.sh"), "registry-server"], { timeout: 600 });
  return mkdtempSync(join(tmpdir(), "genestack-registry-"));
}

/** Returns the function that stops the registry and deletes its folder. */
async function serve(folder: string, host: string, config: object): Promise<() => void> {
  writeFileSync(join(folder, "config.yml"), JSON.stringify(config));
  const server = spawn("docker-registry", ["serve", join(folder, "config.yml")], { stdio: "ignore" });
  const stop = () => {
    server.kill("SIGKILL");
    rmSync(folder, { recursive: true, force: true });
  };
  // With TLS, it answers plain HTTP with an error.
  await answering(`http://${host}/v2/`).catch((error: unknown) => {
    stop();
    throw error;
  });
  return stop;
}

/** As `skopeo login` writes it. */
function loginTo(host: string, secret: string, folder: string): Record<string, string> {
  const file = join(folder, `auth-${secret}.json`);
  const auth = Buffer.from(`${username}:${secret}`).toString("base64");
  writeFileSync(file, JSON.stringify({ auths: { [host]: { auth } } }));
  return { REGISTRY_AUTH_FILE: file };
}

/** A port of the loopback that nobody listens on. */
export function freePort(): Promise<number> {
  return new Promise((done, fail) => {
    const server = createServer().on("error", fail);
    server.listen(0, "127.0.0.1", () => {
      const { port } = server.address() as { port: number };
      server.close(() => done(port));
    });
  });
}

async function answering(url: string): Promise<void> {
  for (let tries = 100; tries > 0; tries--) {
    if (await fetch(url).catch(() => undefined)) return;
    await new Promise((done) => setTimeout(done, 100));
  }
  throw new Error(`${url} does not answer`);
}
