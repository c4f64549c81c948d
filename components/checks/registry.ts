import { messageOf } from "../../lib/error";
import type { Finding } from "../live/check";

/** A user of one registry. */
export interface Login {
  /** The registry's host. */
  host: string;
  username: string;
  password: string;
}

/** Forms in which registries describe images, for one processor or for several. */
const accept = [
  "application/vnd.oci.image.index.v1+json",
  "application/vnd.oci.image.manifest.v1+json",
  "application/vnd.docker.distribution.manifest.list.v2+json",
  "application/vnd.docker.distribution.manifest.v2+json",
].join(", ");

/** What a registry says about an image. */
export interface Answer {
  /** Undefined if the registry does not say: it is unreachable, or it wants credentials. */
  exists?: boolean;
  finding?: Finding;
}

/**
 * Asks the registry of an image for its manifest, as nodes will: https://distribution.github.io/distribution/spec/api/
 * What only the nodes can reach is left to them.
 */
export async function askRegistry(reference: string, login?: Login): Promise<Answer> {
  const [, host = "", name, tag, digest] = /^([^/]+)\/(.+?)(?::([^/:@]+))?(?:@(.+))?$/.exec(reference) ?? [];
  // RFC 6762 keeps these names from the DNS.
  if (/\.local(:\d+)?$/.test(host)) return {};
  // As containerd does, for nobody listens in there.
  const scheme = /^(localhost|127\.[0-9.]+)(:|$)/.test(host) ? "http" : "https";
  const server = host === "docker.io" ? "registry-1.docker.io" : host;
  const url = `${scheme}://${server}/v2/${name}/manifests/${digest ?? tag ?? "latest"}`;
  const own = login?.host === host ? login : undefined;
  let status: number;
  try {
    status = await statusOf(url, own);
  } catch (error) {
    return {
      finding: {
        what: `registry ${host} is not reachable from this machine (${causeOf(error)})`,
        remedy:
          "check its name, and that the nodes can reach it. Behind a proxy, see docs/start/production.md#your-workstation",
        blocks: "nothing",
      },
    };
  }
  if (status === 404)
    return {
      exists: false,
      finding: {
        what: `image ${reference} was not found`,
        remedy: "check its name and tag; `genestack images push` and `mirror` fill a registry of your own",
        blocks: "every update",
      },
    };
  // Nodes may have log-ins of their own.
  if (own && (status === 401 || status === 403))
    return {
      finding: {
        what: `registry ${host} denies user ${own.username} access to ${name}`,
        remedy: "correct genestack:imageRegistryLogin, or give the user pull access",
        blocks: "every update",
      },
    };
  return status === 200 ? { exists: true } : {};
}

/** The status of an image, after the log-in that the registry asks for: that of `login`, or anybody's. */
async function statusOf(url: string, login: Login | undefined): Promise<number> {
  const basic = login && `Basic ${Buffer.from(`${login.username}:${login.password}`).toString("base64")}`;
  const head = (authorization?: string) =>
    request(url, { method: "HEAD", headers: { accept, ...(authorization ? { authorization } : {}) } });
  const first = await head();
  if (first.status !== 401) return first.status;
  const challenge = first.headers.get("www-authenticate") ?? "";
  if (!/^bearer /i.test(challenge)) return basic ? (await head(basic)).status : first.status;
  // https://distribution.github.io/distribution/spec/auth/token/
  const { realm = "", ...scope } = Object.fromEntries(
    [...challenge.matchAll(/(\w+)="([^"]*)"/g)].map(([, name, value]) => [name, value]),
  ) as Record<string, string>;
  const answer = await request(`${realm}?${new URLSearchParams(scope).toString()}`, {
    headers: basic ? { authorization: basic } : {},
  });
  if (!answer.ok) return answer.status;
  const { token, access_token = token } = (await answer.json()) as { token?: string; access_token?: string };
  return (await head(`Bearer ${access_token}`)).status;
}

const request = (url: string, options: RequestInit) =>
  fetch(url, { ...options, signal: AbortSignal.timeout(5000) });

/** What fetch says of a failure is in its cause. */
const causeOf = (error: unknown): string =>
  messageOf(error instanceof Error && error.cause ? error.cause : error);
