import { join } from "node:path";
import { UserError } from "../lib/error";
import { inPairs } from "../lib/pairs";
import { project } from "../lib/paths";
import { run } from "../lib/run";
import { debianImage } from "./debian-image";
import { type DebianImage, debianImages, type ProgramImage, programImages, registry } from "./definitions";
import { programImage } from "./program-image";
import { discardBuildCache } from "./tools/compiler";
import { buildGo } from "./tools/go";

/** An image as a file. */
export interface ImageArchive {
  reference: string;
  /** OCI archive, uncompressed. */
  archive: string;
}

/** Builds the images of the references that are of this registry, or finds them in the cache. */
export async function buildImages(references: string[]): Promise<ImageArchive[]> {
  const images = imagesToBuild(references);
  if (images.some((image) => !("program" in image)))
    await run("sh", [join(project, "lib/prerequisites.sh"), "images"], { inherit: "stderr" });
  const programs = images.flatMap((image) => ("program" in image ? image.program : []));
  // One at a time: Go programs share most packages, which concurrent builds would compile twice.
  for (const program of programs) await buildGo(program);
  // The operators are compiled last, after the tools.
  if (programs.length > 0) discardBuildCache();
  return inPairs(images.map((image) => () => buildImage(image)));
}

export async function buildImage(image: ProgramImage | DebianImage): Promise<ImageArchive> {
  const archive =
    "program" in image ? await programImage(image, await buildGo(image.program)) : await debianImage(image);
  return { reference: image.reference, archive };
}

/** What is to be built so that all references can be used; those of other registries are left to the node. */
export function imagesToBuild(references: string[]): (ProgramImage | DebianImage)[] {
  const known = [...programImages, ...debianImages];
  const own = [...new Set(references)].filter((reference) => reference.startsWith(`${registry}/`));
  return own.map((reference) => {
    const image = known.find((one) => one.reference === reference);
    if (image) return image;
    const name = reference.slice(0, reference.lastIndexOf(":") + 1);
    const tags = known.flatMap((one) =>
      one.reference.startsWith(name) ? one.reference.slice(name.length) : [],
    );
    throw new UserError(`this project cannot build ${reference}`, {
      remedy:
        tags.length > 0
          ? `set the release to one that it builds: ${tags.join(", ")}; or set image to an image in another registry`
          : "set image to an image in another registry",
    });
  });
}
