import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { ImageArchive } from "../../images";
import { digestOf } from "../../images/archive";
import { registry } from "../../images/definitions";
import { copyImage } from "../../images/skopeo";
import { inPairs } from "../../lib/pairs";
import { run } from "../../lib/run";
import { put } from "./configuration";
import { clusterFolder, network, type Node } from "./node";
import { ready, startProcess } from "./process";

/*
 * The nodes pull the images that are built here from a registry, as those of any cluster do: Debian's docker-registry.
 */

const name = "docker-registry";
const folder = join(clusterFolder, name);
const address = `${network.machine}:5000`;

/** Of a registry that keeps its images below a folder: https://distribution.github.io/distribution/about/configuration/ */
export const registryConfig = (folder: string, address: string) => ({
  version: 0.1,
  log: { level: "warn", accesslog: { disabled: true } },
  storage: { filesystem: { rootdirectory: join(folder, "images") } },
  http: { addr: address },
});

/** Starts the registry, and waits until it answers. */
export async function startRegistry(): Promise<void> {
  const config = put(join(folder, "config.yml"), JSON.stringify(registryConfig(folder, address)));
  startProcess(name, name, ["serve", config]);
  await ready(name, 60, async () =>
    fetch(`http://${address}/v2/`).then(
      ({ ok }) => ok,
      () => false,
    ),
  );
}

/**
 * Where a node finds the images: https://github.com/containerd/containerd/blob/release/1.6/docs/hosts.md
 * Without `server` it asks for what is missing at genestack.local as well, and says that there is no such host.
 */
export const registryHosts = (): string => `server = "http://${address}"
[host."http://${address}"]
  capabilities = ["pull", "resolve"]
`;

/** Pushes the archives that the registry does not have. */
export async function pushImages(archives: ImageArchive[]): Promise<void> {
  const record = join(folder, "pushed.json");
  const pushed = existsSync(record)
    ? (JSON.parse(readFileSync(record, "utf8")) as Record<string, string>)
    : {};
  const missing = archives.filter(({ reference, archive }) => pushed[reference] !== archive);
  await inPairs(
    missing.map(({ reference, archive }) => async () => {
      await copyImage({ archive }, reference.replace(registry, address), true);
      pushed[reference] = archive;
      writeFileSync(record, JSON.stringify(pushed, null, 2));
    }),
  );
}

/**
 * Has a node forget images whose references stand for others by now; it pulls these for its next containers. Those that
 * run keep their files.
 */
export async function forgetOldImages(node: Node, archives: ImageArchive[]): Promise<void> {
  const ctr = (...args: string[]) => run("ctr", ["-a", node.socket, "-n", "k8s.io", "images", ...args]);
  const lines = (await ctr("ls")).split("\n").map((line) => line.split(/\s+/));
  const digests = new Map(lines.map(([reference = "", , digest]) => [reference, digest]));
  for (const { reference, archive } of archives)
    if (digests.has(reference) && digests.get(reference) !== (await digestOf(archive)))
      await ctr("rm", reference);
}
