import { buildImages } from "../../images";
import { registry } from "../../images/definitions";
import { buildProblems, refuseMachine } from "../../images/machine";
import { UserError } from "../../lib/error";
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
  const images = await withLogOnStderr(async () => {
    refuseMachine(await buildProblems());
    return buildImages(references);
  });
  return images.map(({ reference, archive }) => ({ name: nameIn(registry, reference)!, archive }));
}
