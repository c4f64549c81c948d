import { join } from "node:path";
import { installPackages, uvFile } from "../../images/uv";
import { cached, hashOf } from "../../lib/cache";
import { requirements } from "../../lib/paths";

/** Folder with the `tempest` and `python` commands: Tempest and the plugins of images/requirements/tempest.in. */
export async function tempest(): Promise<string> {
  const lock = join(requirements, "tempest.txt");
  const folder = await cached(
    "tempest",
    hashOf({ paths: [lock, __filename, uvFile] }),
    "install Tempest",
    (draft) =>
      installPackages(join(draft, "venv"), ["--no-deps", "--require-hashes", "--requirements", lock]),
  );
  return join(folder, "venv", "bin");
}
