import { createHash } from "node:crypto";
import { join } from "node:path";
import { explainFullDisk } from "../lib/cache";
import { UserError } from "../lib/error";
import { project } from "../lib/paths";
import { step } from "../lib/progress";
import { attempt, run } from "../lib/run";
import { digestOf } from "./archive";

/*
 * Registries are spoken to by skopeo alone: https://github.com/containers/skopeo
 */

/** Installs skopeo where it is missing. */
export async function installSkopeo(): Promise<void> {
  await run("sh", [join(project, "lib/prerequisites.sh"), "registry"], { inherit: true });
}

/** What a registry has under a reference. */
export interface Manifest {
  digest: string;
  /** Processor architectures, by Go's names. */
  architectures: () => Promise<string[]>;
}

/** Asks a registry for an image; undefined where it has none. */
export async function manifestOf(reference: string, insecure: boolean): Promise<Manifest | undefined> {
  const text = await inspect(reference, insecure);
  if (text === undefined) return undefined;
  const { manifests } = JSON.parse(text) as { manifests?: { platform?: { architecture: string } }[] };
  return {
    digest: `sha256:${createHash("sha256").update(text).digest("hex")}`,
    architectures: async () =>
      manifests
        ? manifests.flatMap(({ platform }) => platform?.architecture ?? [])
        : [
            (JSON.parse((await inspect(reference, insecure, ["--config"]))!) as { architecture: string })
              .architecture,
          ],
  };
}

async function inspect(
  reference: string,
  insecure: boolean,
  what: string[] = [],
): Promise<string | undefined> {
  const image = `docker://${withoutTag(reference)}`;
  const args = ["--command-timeout=60s", "inspect", "--raw", ...what, ...tls("", reference, insecure), image];
  const { code, stdout, stderr } = await attempt("skopeo", args);
  if (code === 0) return stdout;
  if (/manifest unknown|name unknown|StatusCode: 404/.test(stderr)) return undefined;
  // So do large registries answer users who ask for what is not there.
  if (refusal.test(stderr) && (await isLoggedIn(hostOf(reference)))) return undefined;
  throw registryError(reference, stderr);
}

const refusal = /denied|forbidden/i;

const isLoggedIn = async (host: string) =>
  (await attempt("skopeo", ["login", "--get-login", host])).code === 0;

/** An image to copy, as a file or in a registry. */
export type Source = { archive: string } | { reference: string; digest: string };

/**
 * Copies an image to a registry, with all that its digest stands for. Tells whether it did: what is there with the same
 * digest stays.
 */
export async function copyImage(source: Source, target: string, insecure: boolean): Promise<boolean> {
  const digest = "archive" in source ? await digestOf(source.archive) : source.digest;
  if ((await manifestOf(target, insecure))?.digest === digest) {
    console.log(`  ${target} is up to date`);
    return false;
  }
  await step(`copy ${target}`, () => copy(source, target, insecure));
  return true;
}

async function copy(source: Source, target: string, insecure: boolean): Promise<void> {
  const from =
    "archive" in source ? `oci-archive:${source.archive}` : `docker://${withoutTag(source.reference)}`;
  const options = ["--all", "--preserve-digests", ...tls("dest-", target, insecure)];
  const { code, stderr } = await attempt("skopeo", ["copy", ...options, from, `docker://${target}`]);
  if (code === 0) return;
  const fromSource = "reference" in source && stderr.includes(`${hostOf(source.reference)}/`);
  // Skopeo unpacks archives into /var/tmp.
  throw explainFullDisk(registryError(fromSource ? source.reference : target, stderr), `copy ${target}`);
}

/** The host of a registry or of an image in it. */
export const hostOf = (reference: string): string => reference.split("/")[0]!;

/** Nobody listens in on the loopback. */
export const isLoopback = (reference: string): boolean =>
  /^(localhost|127(\.[0-9]{1,3}){3})(:[0-9]+)?$/.test(hostOf(reference));

/** Skopeo does not take both a tag and a digest. */
const withoutTag = (reference: string) => reference.replace(/:[^:/@]+@/, "@");

const tls = (side: string, reference: string, insecure: boolean) =>
  insecure || isLoopback(reference) ? [`--${side}tls-verify=false`] : [];

/** What registries and the way to them are known to say, the most telling first. */
const causes: [said: RegExp, what: string, remedy: string][] = [
  [/server gave HTTP response to HTTPS/, "uses plain HTTP", "pass --insecure, on a trusted network only"],
  [
    /x509|certificate/,
    "has a certificate that is not trusted",
    "put its CA certificate in /etc/containers/certs.d/HOST/ca.crt",
  ],
  [/toomanyrequests|rate limit/i, "is rate limiting requests", "log in with `skopeo login HOST`, or wait"],
  [
    refusal,
    "denies access",
    "check the name, and log in as a user with access: skopeo login HOST, or docker login HOST",
  ],
  [
    /unauthorized|authentication required|username/i,
    "requires valid credentials",
    "skopeo login HOST, or docker login HOST",
  ],
  [
    /name unknown|StatusCode: 404/,
    "has no such repository, and does not create one on push",
    "create the repository, or use another path",
  ],
  [
    /dial tcp|no such host|timeout|deadline|EOF|connection/i,
    "does not respond",
    "check its name and port, and the network",
  ],
];

/** What skopeo said about an image, with cause and remedy. */
export function registryError(reference: string, stderr: string): UserError {
  const host = hostOf(reference);
  const last = stderr.trim().split("\n").pop() ?? "";
  const message = /msg="(.*)"$/.exec(last)?.[1]?.replaceAll('\\"', '"') ?? last;
  const why = message.replace(/^Error parsing image name "[^"]*": /, "");
  const [, what, remedy] = causes.find(([said]) => said.test(why)) ?? [];
  if (what === undefined) return new UserError(`skopeo failed on ${reference}`, { why });
  return new UserError(`the registry ${host} ${what}`, { why, remedy: remedy!.replaceAll("HOST", host) });
}
