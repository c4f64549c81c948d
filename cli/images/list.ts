import { publishedAs } from "../../releases/images";
import { imagesOf } from "../../settings/images";
import type { Settings } from "../../settings/schema";
import type { JsonOption, StackOption } from "../command";
import { printJson, table } from "../output";
import { chooseStack } from "../stack";
import { buildable, nameIn, settingsOf } from "./stack";

/** An image that a stack runs. */
export interface StackImage {
  /** Without digest. */
  reference: string;
  source: string;
  /** The recorded one. */
  digest?: string;
}

export async function list(options: StackOption & JsonOption): Promise<number> {
  const found = stackImages(await settingsOf(await chooseStack(options.stack)));
  if (options.json) printJson(found);
  else {
    const rows = found.map(({ reference, source, digest = "-" }) => [reference, source, digest]);
    console.log(table(["image", "source", "digest"], rows));
  }
  return 0;
}

/** What a stack runs, in the order of the references. */
export function stackImages(settings: Settings): StackImage[] {
  return imagesOf(settings)
    .sort()
    .map((image) => {
      const [reference = "", digest] = image.split("@");
      return { reference, source: sourceOf(reference, settings), ...(digest ? { digest } : {}) };
    });
}

function sourceOf(reference: string, settings: Settings): string {
  const { services, imageRegistry, nova, masakari, octavia } = settings;
  const compute = nova.compute?.driver === "libvirt" ? nova.compute.image : undefined;
  const given = [
    ...services.map((service) => settings[service].image),
    compute,
    masakari.monitorsImage,
    octavia.amphora?.image,
  ];
  if (given.some((image) => image?.split("@")[0] === reference)) return "named by the stack";
  const name = nameIn(imageRegistry, reference);
  if (name === undefined) return "public registry";
  if (buildable.includes(name)) return "built here";
  const published = publishedAs(name);
  return published === undefined ? "not built here" : `copy of ${published}`;
}
