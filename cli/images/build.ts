import { join } from "node:path";
import { UserError } from "../../components/error";
import { buildImages } from "../../local/images";
import { registry } from "../../local/images/definitions";
import { project } from "../../local/paths";
import { preflight } from "../../local/preflight";
import { run } from "../../local/run";
import { parse, printJson } from "../command";
import { chooseStack, stackOption } from "../stack";
import { buildable, nameIn, originsOf, settingsOf } from "./stack";

/** An image as a file. */
export interface BuiltImage {
  /** Name and tag, such as `mariadb:11.8`. */
  name: string;
  /** OCI archive. */
  archive: string;
}

export const allOption = { all: { type: "boolean", default: false } } as const;

export async function build(args: string[]): Promise<number> {
  const { values } = parse(args, { ...stackOption, ...allOption, json: { type: "boolean" } });
  const images = await buildNamed(
    values.all ? buildable : originsOf(await settingsOf(await chooseStack(values.stack))).built,
  );
  if (values.json) printJson(images);
  else for (const { name, archive } of images) console.log(`${name}  ${archive}`);
  return 0;
}

/** Builds images, or finds them in the cache. */
export async function buildNamed(names: string[]): Promise<BuiltImage[]> {
  if (names.length === 0) return [];
  if (process.getuid?.() !== 0)
    throw new UserError("only root can build images", { remedy: "use sudo, or a root shell" });
  const references = names.map((name) => `${registry}/${name}`);
  // The first one is the local cluster's.
  const [, ...images] = await withProgressAside(async () => {
    await preflight([]);
    await run("sh", [join(project, "local/prerequisites.sh"), "images"]);
    return buildImages(references);
  });
  return images.map(({ reference, archive }) => ({ name: nameIn(registry, reference)!, archive }));
}

/** Standard output is for the result: what a build says of its progress goes to standard error. */
async function withProgressAside<T>(work: () => Promise<T>): Promise<T> {
  const { log } = console;
  console.log = (...texts) => console.error(...texts);
  try {
    return await work();
  } finally {
    console.log = log;
  }
}
