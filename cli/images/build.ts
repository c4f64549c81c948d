import { join } from "node:path";
import { UserError } from "../../components/error";
import { buildImages } from "../../local/images";
import { registry } from "../../local/images/definitions";
import { project } from "../../local/paths";
import { preflight } from "../../local/preflight";
import { run } from "../../local/run";
import type { JsonOption, StackOption } from "../command";
import { printJson, table, withLogOnStderr } from "../output";
import { chooseStack } from "../stack";
import { buildable, nameIn, originsOf, settingsOf } from "./stack";

/** An image as a file. */
export interface BuiltImage {
  /** Name and tag, such as `mariadb:11.8`. */
  name: string;
  /** OCI archive. */
  archive: string;
}

export async function build(options: StackOption & JsonOption & { all?: boolean }): Promise<number> {
  const images = await buildNamed(
    options.all ? buildable : originsOf(await settingsOf(await chooseStack(options.stack))).built,
  );
  const rows = images.map(({ name, archive }) => [name, archive]);
  if (options.json) printJson(images);
  else console.log(table(["image", "archive"], rows));
  return 0;
}

/** Builds images, or finds them in the cache. */
export async function buildNamed(names: string[]): Promise<BuiltImage[]> {
  if (names.length === 0) return [];
  if (process.getuid?.() !== 0)
    throw new UserError("only root can build images", { remedy: "use sudo, or a root shell" });
  const references = names.map((name) => `${registry}/${name}`);
  // The first one is the local cluster's.
  const [, ...images] = await withLogOnStderr(async () => {
    await preflight([]);
    await run("sh", [join(project, "local/prerequisites.sh"), "images"]);
    return buildImages(references);
  });
  return images.map(({ reference, archive }) => ({ name: nameIn(registry, reference)!, archive }));
}
