import { createHash } from "node:crypto";
import { existsSync } from "node:fs";
import { rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { cached, cachePath } from "../../lib/cache";
import { messageOf } from "../../lib/error";
import { run } from "../../lib/run";

/** A gzipped tar archive of executables, as their makers publish it. */
export interface Release {
  name: string;
  url: string;
  /** SHA-256 or SHA-512, in hexadecimal. */
  checksum: string;
  /** The folder in the archive that holds the executables. */
  folder: string;
  /** Files to extract from it. Default: all. */
  files?: string[];
  /** An executable and arguments that must succeed on this machine. */
  probe: [string, ...string[]];
  probeEnv?: Record<string, string>;
}

/** Seconds until a server that does not answer counts as unreachable, and until a download must be complete. */
const timeouts = { answer: 5, download: 900 };

/**
 * Returns the folder with a release's executables. Undefined after any failure, and with GENESTACK_FROM_SOURCE set: the caller
 * then builds them.
 */
export async function download(release: Release): Promise<string | undefined> {
  if (process.env.GENESTACK_FROM_SOURCE) return undefined;
  const name = `${release.name}-official`;
  const hash = release.checksum.slice(0, 16);
  const isCached = existsSync(cachePath(name, hash));
  const response = isCached ? undefined : await request(release.url);
  if (!isCached && !response) return undefined;
  try {
    return await cached(name, hash, `download ${release.name}`, (draft) => unpack(response!, release, draft));
  } catch (error) {
    console.log(`  ${release.url} is not usable, building from source instead: ${messageOf(error)}`);
    return undefined;
  }
}

async function unpack(response: Response, release: Release, draft: string): Promise<void> {
  const { checksum, folder, files = [""], probe } = release;
  const content = Buffer.from(await response.arrayBuffer());
  const algorithm = checksum.length === 128 ? "sha512" : "sha256";
  const found = createHash(algorithm).update(content).digest("hex");
  if (found !== checksum) throw new Error(`its checksum is ${found}`);
  const archive = join(draft, "archive.tar.gz");
  await writeFile(archive, content);
  await run("tar", [
    "--extract",
    "--gzip",
    "--no-same-owner",
    `--file=${archive}`,
    `--directory=${draft}`,
    `--strip-components=${folder.split("/").length}`,
    ...files.map((file) => join(folder, file)),
  ]);
  await rm(archive);
  const [executable, ...args] = probe;
  await run(join(draft, executable), args, { env: release.probeEnv, timeout: 60 });
}

async function request(url: string): Promise<Response | undefined> {
  const control = new AbortController();
  const abortAfter = (seconds: number): NodeJS.Timeout =>
    setTimeout(() => control.abort(), seconds * 1000).unref();
  const timer = abortAfter(timeouts.answer);
  const response = await fetch(url, { signal: control.signal }).catch(() => undefined);
  clearTimeout(timer);
  abortAfter(timeouts.download);
  return response?.ok ? response : undefined;
}
