import { copyImage, installSkopeo, type Manifest, manifestOf } from "../../images/skopeo";
import { UserError } from "../../lib/error";
import { publishedAs } from "../../releases/images";
import { versions } from "../../releases/versions";
import { printJson, withLogOnStderr } from "../output";
import { chooseStack } from "../stack";
import { copiesTable, type Copy, registryOf, type RegistryOptions } from "./registry";
import { originsOf, type PublishedImage, settingsOf } from "./stack";

export async function mirror(given: string, options: RegistryOptions): Promise<number> {
  const registry = registryOf(given);
  const { built, published } = originsOf(await settingsOf(await chooseStack(options.stack)));
  const images: Copy[] = [];
  await withLogOnStderr(async () => {
    const standIns = standInsFor(built);
    if (published.length + standIns.length > 0) await installSkopeo();
    for (const standIn of standIns) {
      const image = `${registry}/${standIn.name}`;
      if (await manifestOf(image, options.insecure ?? false)) images.push({ image, copied: false });
      else published.push(standIn);
    }
    for (const { name, reference } of published) {
      const { digest } = await publishedManifest(reference, false);
      const image = `${registry}/${name}`;
      images.push({
        image,
        copied: await copyImage({ reference, digest }, image, options.insecure ?? false),
      });
    }
  });
  if (options.json) printJson({ images });
  else if (images.length > 0) console.log(copiesTable(images));
  else console.log(`This project builds all images of the stack. Run: genestack images push ${registry}`);
  return 0;
}

/** Skyline's newer releases may come from either command. The published image never replaces a pushed one, which has more fixes. */
const standInsFor = (built: string[]): PublishedImage[] =>
  built
    .filter((name) => name.startsWith("skyline:") && name !== `skyline:${versions.skyline}`)
    .flatMap((name) => {
      const reference = publishedAs(name);
      return reference === undefined ? [] : { name, reference };
    });

/** What a registry has under a reference, which must be there and run on the nodes. */
export async function publishedManifest(reference: string, insecure: boolean): Promise<Manifest> {
  const manifest = await manifestOf(reference, insecure);
  const [name, digest] = reference.split("@");
  if (!manifest)
    throw new UserError(`image ${reference} was not found`, {
      why: digest ? "the registry has deleted it, or your credentials have no access to it" : undefined,
      remedy: digest
        ? `remove ${name} from releases/digests.json, or record its current digest: genestack images update`
        : "check its name and tag; for a private image, run skopeo login",
    });
  const architectures = await manifest.architectures();
  if (!architectures.includes("amd64"))
    throw new UserError(
      `image ${reference} is for ${architectures.join(", ") || "an unknown architecture"}`,
      {
        why: "nodes are amd64",
        remedy: "use an amd64 or multi-architecture image",
      },
    );
  return manifest;
}
