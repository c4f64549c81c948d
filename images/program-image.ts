import { chmodSync, mkdirSync, rmdirSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { cached, hashOf } from "../lib/cache";
import { run } from "../lib/run";
import type { ProgramImage } from "./definitions";
import { type ImageConfig, layers, writeArchive } from "./oci";

/**
 * Builds the image of a static executable and nothing else, but the authorities, a folder for temporary files and a user,
 * or finds it in the cache; returns the archive.
 */
export async function programImage(image: ProgramImage, program: string): Promise<string> {
  const name = basename(image.reference);
  const { path = "/manager" } = image;
  const config: ImageConfig = {
    entrypoint: [path, ...(image.arguments ?? [])],
    environment: [`PATH=${dirname(path)}`],
    user: image.user ?? "65532:65532",
  };
  const hash = hashOf({
    texts: [image.reference, program, JSON.stringify(config), layers],
    paths: [__filename, require.resolve("./oci")],
  });
  const folder = await cached(
    `image-${name.replace(":", "-")}`,
    hash,
    `build image ${name}`,
    async (draft) => {
      const layer = join(draft, "layer.tar");
      const temporary = join(draft, "tmp");
      mkdirSync(temporary);
      chmodSync(temporary, 0o1777);
      const owner = ["--owner=0", "--group=0", "--mtime=@0", "--dereference"];
      const rename = [`--transform=s,^${program.slice(1)}$,${path.slice(1)},`];
      const files = [program.slice(1), "etc/ssl/certs/ca-certificates.crt"];
      await run("tar", [
        ...["--create", "--file", layer, ...owner, ...rename],
        ...["--directory", "/", ...files, "--directory", draft, "tmp"],
      ]);
      await writeArchive(join(draft, "image.tar"), image.reference, layer, config);
      rmdirSync(temporary);
    },
  );
  return join(folder, "image.tar");
}
