import { copyImage, installSkopeo, manifestOf } from "../../local/images/skopeo";
import { parse } from "../command";
import { chooseStack, shortName, stackOption } from "../stack";
import { allOption, buildNamed, type BuiltImage } from "./build";
import { insecureOption, registryOf } from "./registry";
import { buildable, originsOf, settingsOf } from "./stack";

export async function push(args: string[]): Promise<number> {
  const { positionals, values } = parse(args, { ...stackOption, ...allOption, ...insecureOption });
  const { all, insecure } = values;
  const stack = await chooseStack(values.stack);
  const registry = registryOf(positionals);
  const { built, published } = originsOf(await settingsOf(stack));
  const names = all ? buildable : built;
  await installSkopeo();
  // That the registry is away, or wants another log-in, is said now and not after half an hour of building.
  await manifestOf(`${registry}/${names[0]}`, insecure);
  for (const image of await buildNamed(names)) await pushImage(image, registry, insecure);
  const lacking: string[] = [];
  for (const { name } of published)
    if (!(await manifestOf(`${registry}/${name}`, insecure))) lacking.push(name);
  console.log(afterPush(registry, stack, lacking));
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
  const mirror = `The registry lacks ${lacking.join(", ")}, which this project does not build. Copy what is published:
  genestack images mirror ${registry} --stack ${stack}`;
  return `
Use the images, in Pulumi.${shortName(stack)}.yaml:
  genestack:imageRegistry: ${registry}${lacking.length > 0 ? `\n\n${mirror}` : ""}`;
}
