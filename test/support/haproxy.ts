import { readFileSync } from "node:fs";
import { join } from "node:path";
import { buildImages } from "../../images";
import { registry } from "../../images/definitions";
import { run } from "../../lib/run";
import { images } from "../../releases/images";

/** Unpacks the HAProxy image into a folder, and returns the command that runs it there with the image's own libraries. */
export async function unpackHaproxy(folder: string): Promise<[string, ...string[]]> {
  const [image] = await buildImages([images(registry).haproxy]);
  await run("tar", ["-xf", image!.archive, "-C", folder]);
  const blob = ({ digest }: { digest: string }) => join(folder, "blobs", ...digest.split(":"));
  const read = (file: string) => JSON.parse(readFileSync(file, "utf8"));
  const { layers } = read(blob(read(join(folder, "index.json")).manifests[0]));
  for (const layer of layers) await run("tar", ["-xf", blob(layer), "-C", folder, "--wildcards", "*usr/*"]);
  const loader = (await run("sh", ["-c", 'ls "$0"/usr/lib/*-linux-gnu/ld-linux*', folder])).trim();
  return [loader, "--library-path", join(loader, ".."), join(folder, "usr/sbin/haproxy")];
}
