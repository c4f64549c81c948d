import { run } from "../lib/run";

/*
 * OCI archives as they are built here: https://github.com/opencontainers/image-spec/blob/main/image-layout.md
 */

/** The digest of the one image in an archive. */
export async function digestOf(archive: string): Promise<string> {
  const { manifests } = await jsonIn<{ manifests: [{ digest: string }] }>(archive, "index.json");
  return manifests[0].digest;
}

/** Path of an image's one layer in its archive. */
export async function layerOf(archive: string): Promise<string> {
  const manifest = blobPath(await digestOf(archive));
  const { layers } = await jsonIn<{ layers: [{ digest: string }] }>(archive, manifest);
  return blobPath(layers[0].digest);
}

const blobPath = (digest: string) => `blobs/${digest.replace(":", "/")}`;

async function jsonIn<T>(archive: string, path: string): Promise<T> {
  // Without --occurrence, tar would read on to the end of the archive.
  const text = await run("tar", ["--extract", "--to-stdout", "--occurrence", "--file", archive, path]);
  return JSON.parse(text) as T;
}
