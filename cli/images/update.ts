import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { registry } from "../../images/definitions";
import { installSkopeo } from "../../images/skopeo";
import { UserError } from "../../lib/error";
import { project } from "../../lib/paths";
import digestsFile from "../../releases/digests.json";
import { imagesOf } from "../../settings/images";
import { printJson, withLogOnStderr, withProgress } from "../output";
import { chooseStack } from "../stack";
import { publishedManifest } from "./mirror";
import type { RegistryOptions } from "./registry";
import { nameIn, settingsOf } from "./stack";

/** Reference without digest -> digest. */
type Digests = Record<string, string>;

const file = join("releases", "digests.json");
const recorded: Digests = digestsFile;

export async function update(options: RegistryOptions): Promise<number> {
  const { insecure = false } = options;
  const stack = await chooseStack(options.stack);
  const settings = await settingsOf(stack);
  const references = referencesToPin(imagesOf(settings), recorded);
  if (references.length === 0)
    throw new UserError(`the images of stack "${stack}" are built locally, and are not in a registry`, {
      remedy: "push them and set genestack:imageRegistry, or choose another stack with --stack",
    });
  await withLogOnStderr(installSkopeo);
  // Of one's own registry alone: what public ones say counts only with their certificate.
  const doesWithout = (reference: string) =>
    insecure && nameIn(settings.imageRegistry, reference) !== undefined;
  const found = await withProgress("Looking up the digests", () => digestsOf(references, doesWithout));
  const changed = recordDigests(found);
  if (options.json) {
    printJson({ digests: found, changed });
    return 0;
  }
  for (const reference of changed) console.log(`${reference}@${found[reference]}`);
  console.log(recordedText(changed.length, references.length));
  return 0;
}

/** Pins references to these digests, and returns those whose digest has changed. */
export function recordDigests(found: Digests): string[] {
  writeFileSync(join(project, file), digestsText({ ...recorded, ...found }));
  return Object.keys(found).filter((reference) => found[reference] !== recorded[reference]);
}

export const recordedText = (changed: number, all: number): string =>
  changed > 0
    ? `${changed} of ${all} digests changed in ${file}. Commit it; the next update deploys these images.`
    : `All ${all} digests in ${file} are up to date.`;

/** References without their recorded digests; not those that have one of their own, or that no server answers to. */
export function referencesToPin(images: string[], digests: Digests): string[] {
  return images.flatMap((image) => {
    const [reference = "", digest] = image.split("@");
    const isPinned = digest !== undefined && digests[reference] !== digest;
    return isPinned || nameIn(registry, reference) !== undefined ? [] : reference;
  });
}

/** The digests that the registries have now; `insecure` tells which of them do without HTTPS. */
export async function digestsOf(
  references: string[],
  insecure: (reference: string) => boolean = () => false,
): Promise<Digests> {
  const digests: Digests = {};
  for (const reference of references)
    digests[reference] = (await publishedManifest(reference, insecure(reference))).digest;
  return digests;
}

/** In the order of the references, so that a review shows what differs. */
export function digestsText(digests: Digests): string {
  const sorted = Object.entries(digests).sort(([a], [b]) => (a < b ? -1 : 1));
  return `${JSON.stringify(Object.fromEntries(sorted), undefined, 2)}\n`;
}
