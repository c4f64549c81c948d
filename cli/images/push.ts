import { existsSync } from "node:fs";
import { join } from "node:path";
import { digestOf } from "../../images/archive";
import { copyImage, installSkopeo, manifestOf } from "../../images/skopeo";
import { project } from "../../lib/paths";
import { printJson, withLogOnStderr } from "../output";
import { chooseStack, shortName } from "../stack";
import { buildNamed, type BuiltImage } from "./build";
import { copiesTable, type Copy, registryOf, type RegistryOptions } from "./registry";
import { buildable, originsOf, settingsOf } from "./stack";
import { recordDigests, recordedText } from "./update";

export async function push(given: string, options: RegistryOptions & { all?: boolean }): Promise<number> {
  const { all, insecure = false } = options;
  const stack = await chooseStack(options.stack);
  const registry = registryOf(given);
  const settings = await settingsOf(stack);
  const { built, published } = originsOf(settings);
  const names = all ? buildable : built;
  const images: Copy[] = [];
  const digests: Record<string, string> = {};
  await withLogOnStderr(async () => {
    await installSkopeo();
    // Report an unreachable registry or wrong credentials now, not after half an hour of building.
    await manifestOf(`${registry}/${names[0]}`, insecure);
    for (const image of await buildNamed(names)) {
      const reference = `${registry}/${image.name}`;
      images.push({ image: reference, copied: await pushImage(image, registry, insecure) });
      digests[reference] = await digestOf(image.archive);
    }
  });
  // In an npm package, the next installation would discard the digests.
  const isCheckout = existsSync(join(project, "Pulumi.yaml"));
  if (settings.imageRegistry === registry && isCheckout)
    console.error(recordedText(recordDigests(digests).length, images.length));
  const missing: string[] = [];
  for (const { name } of published)
    if (!(await manifestOf(`${registry}/${name}`, insecure))) missing.push(name);
  if (options.json) printJson({ images, missing });
  else
    console.log(
      [copiesTable(images), ...afterPush(registry, stack, missing, settings.imageRegistry)].join("\n\n"),
    );
  return 0;
}

/** Pushes an image under its name; tells whether the registry lacked it. */
export async function pushImage(
  { name, archive }: BuiltImage,
  registry: string,
  insecure: boolean,
): Promise<boolean> {
  return copyImage({ archive }, `${registry}/${name}`, insecure);
}

/**
 * What is left to do.
 *
 * @param current the stack's `genestack:imageRegistry`
 */
export function afterPush(registry: string, stack: string, lacking: string[], current: string): string[] {
  const use = `To use the images, set this in Pulumi.${shortName(stack)}.yaml, and pin them with genestack images update:\n  genestack:imageRegistry: ${registry}`;
  const mirror = `The registry lacks ${lacking.join(", ")}, which this project does not build. Mirror the published images:\n  genestack images mirror ${registry} --stack ${stack}`;
  return [...(current === registry ? [] : [use]), ...(lacking.length > 0 ? [mirror] : [])];
}
