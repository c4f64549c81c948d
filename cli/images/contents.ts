import { digestOf } from "../../images/archive";
import { registry } from "../../images/definitions";
import { didYouMean } from "../../lib/nearest";
import { UsageError } from "../command";
import { printJson, withProgress } from "../output";
import { buildNamed } from "./build";
import { packagesIn } from "./packages";
import { spdxDocument } from "./spdx";
import { buildable, nameIn } from "./stack";

export async function contents(given: string): Promise<number> {
  const name = nameIn(registry, given) ?? given;
  if (!buildable.includes(name))
    throw new UsageError(`this project does not build an image "${given}"${didYouMean(name, buildable)}`, {
      remedy: `one of ${buildable.join(", ")}`,
    });
  const [image] = await buildNamed([name]);
  const { archive } = image!;
  const packages = await withProgress("Reading the image", () => packagesIn(archive));
  printJson(spdxDocument({ name, digest: await digestOf(archive) }, packages));
  return 0;
}
