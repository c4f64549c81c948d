import { copyImage, installSkopeo, manifestOf } from "../../images/skopeo";
import { printJson, withLogOnStderr } from "../output";
import { chooseStack, shortName } from "../stack";
import { buildNamed, type BuiltImage } from "./build";
import { copiesTable, type Copy, registryOf, type RegistryOptions } from "./registry";
import { buildable, originsOf, settingsOf } from "./stack";

export async function push(given: string, options: RegistryOptions & { all?: boolean }): Promise<number> {
  const { all, insecure = false } = options;
  const stack = await chooseStack(options.stack);
  const registry = registryOf(given);
  const { built, published } = originsOf(await settingsOf(stack));
  const names = all ? buildable : built;
  const images: Copy[] = [];
  await withLogOnStderr(async () => {
    await installSkopeo();
    // Report an unreachable registry or wrong credentials now, not after half an hour of building.
    await manifestOf(`${registry}/${names[0]}`, insecure);
    for (const image of await buildNamed(names))
      images.push({ image: `${registry}/${image.name}`, copied: await pushImage(image, registry, insecure) });
  });
  const missing: string[] = [];
  for (const { name } of published)
    if (!(await manifestOf(`${registry}/${name}`, insecure))) missing.push(name);
  if (options.json) printJson({ images, missing });
  else console.log(`${copiesTable(images)}\n${afterPush(registry, stack, missing)}`);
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

/** What is left to do. */
export function afterPush(registry: string, stack: string, lacking: string[]): string {
  const mirror = `The registry lacks ${lacking.join(", ")}, which this project does not build. Mirror the published images:\n  genestack images mirror ${registry} --stack ${stack}`;
  return `
To use the images, set this in Pulumi.${shortName(stack)}.yaml:
  genestack:imageRegistry: ${registry}${lacking.length > 0 ? `\n\n${mirror}` : ""}`;
}
