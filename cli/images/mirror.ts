import { UserError } from "../../components/error";
import { copyImage, installSkopeo, type Manifest, manifestOf } from "../../local/images/skopeo";
import { parse } from "../command";
import { chooseStack, stackOption } from "../stack";
import { insecureOption, registryOf } from "./registry";
import { originsOf, settingsOf } from "./stack";

export async function mirror(args: string[]): Promise<number> {
  const { positionals, values } = parse(args, { ...stackOption, ...insecureOption });
  const registry = registryOf(positionals);
  const { published } = originsOf(await settingsOf(await chooseStack(values.stack)));
  if (published.length === 0) {
    console.log(`All images of the stack ${values.stack} are built here: genestack images push ${registry}`);
    return 0;
  }
  await installSkopeo();
  for (const { name, reference } of published) {
    const { digest } = await publishedManifest(reference, false);
    await copyImage({ reference, digest }, `${registry}/${name}`, values.insecure);
  }
  return 0;
}

/** What a registry has under a reference, which must be there and run on the nodes. */
export async function publishedManifest(reference: string, insecure: boolean): Promise<Manifest> {
  const manifest = await manifestOf(reference, insecure);
  const [name, digest] = reference.split("@");
  if (!manifest)
    throw new UserError(`there is no image ${reference}`, {
      why: digest ? "the registry has removed it, or shows it to other users only" : undefined,
      remedy: digest
        ? `take ${name} out of releases/digests.json, or record its digest of today: genestack images update`
        : "check its name and tag, and whether it is shown after a log-in only: skopeo login",
    });
  const architectures = await manifest.architectures();
  if (!architectures.includes("amd64"))
    throw new UserError(`the image ${reference} is for ${architectures.join(", ") || "no processor"}`, {
      why: "nodes are amd64",
      remedy: "name an image for amd64, or one for several architectures",
    });
  return manifest;
}
