import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import { state } from "../../lib/paths";
import { attempt, run } from "../../lib/run";
import { runInCeph } from "../../local/ceph/daemons";
import { guestImage } from "../../local/guest-image";
import { network } from "../../local/node/node";

export const localCeph = {
  monitors: [network.machine],
  objectStorage: { url: `http://${network.machine}:7480` },
};

/** The RBD images that are clones of a Glance image. */
export const clonesOf = async (image: string): Promise<string[]> =>
  (await runInCeph("rbd", "children", `images/${image}@snap`)).split("\n").filter(Boolean);

/** Writes these settings as the overlay of a stack, and returns its path. */
export function writeOverlay(stack: string, config: object): string {
  const file = join(state, "overlay", `Pulumi.${stack}.yaml`);
  mkdirSync(join(state, "overlay"), { recursive: true });
  writeFileSync(file, JSON.stringify({ config }));
  return file;
}

/** Serves the guest image as qcow2, from the moment that the cluster's bridge exists. */
export async function serveGuestImage() {
  await run("sh", ["lib/prerequisites.sh", "ceph-tests"]);
  mkdirSync(state, { recursive: true });
  const file = join(state, "guest.qcow2");
  await run("qemu-img", ["convert", "-f", "raw", "-O", "qcow2", await guestImage(), file]);
  const data = readFileSync(file);
  const server = createServer((_, response) => response.end(data)).unref();
  const listen = () => server.listen(8099, network.machine);
  server.on("error", () => setTimeout(listen, 2000).unref());
  listen();
  const checksum = `sha256:${createHash("sha256").update(data).digest("hex")}`;
  return { url: `http://${network.machine}:8099/guest.qcow2`, checksum };
}

/** What `instances.ts` boots with. */
export const guestResources = (image: object) => ({
  flavors: { small: { vcpus: 1, ram: 256, disk: 1 } },
  images: { guest: image },
  networks: {
    external: {
      physicalNetwork: "physnet1",
      external: true,
      shared: true,
      subnets: { external: { cidr: "172.24.4.0/24" } },
    },
  },
});

export async function verify(...flags: string[]) {
  const { code, stdout, stderr } = await attempt("genestack", ["verify", "--json", ...flags], {
    timeout: 1500,
  });
  const steps: { step: string; result: string }[] = JSON.parse(stdout || "{}").steps ?? [];
  const named = (wanted: string) => steps.filter(({ result }) => result === wanted).map(({ step }) => step);
  return { code, text: stderr, passed: named("passed"), failed: named("failed"), skipped: named("skipped") };
}

export async function assertVerified(...flags: string[]) {
  const outcome = await verify(...flags);
  assert.equal(outcome.code, 0, outcome.text);
  assert.deepEqual(outcome.skipped, []);
  assert.ok(outcome.passed.includes("attach the volume"));
  return outcome;
}
