import {
  type ImageName,
  ownLibvirt,
  ownOpenstack,
  publishedBuild,
  publishedLibvirt,
} from "../../releases/image-table";
import { isPublished } from "../../releases/images";
import { type Contents, tableReleases } from "../../releases/publishers";
import { releaseOf } from "../../releases/selection";
import { type Spec, specOf } from "../../settings/footprints";
import { imageNeeds } from "../../settings/image-needs";
import { imagesOf } from "../../settings/images";
import type { ServiceName, Settings } from "../../settings/schema";
import { monitorsImageOf } from "../openstack/masakari/definition";
import { computeOf, libvirtImageOf } from "../openstack/nova/settings";
import { imageOf } from "../service/cloud-spec";
import type { ImageNeed } from "../service/needs";
import { defineCheck, type Finding } from "../live/check";
import { type Answer, askRegistry, type Login } from "./registry";

type AskRegistry = (reference: string, login?: Login) => Promise<Answer>;

/**
 * Images that do not exist, and settings that their image cannot serve. The table in releases/image-table.ts decides,
 * except that a registry's answer on whether an image exists wins. An image that the user names is trusted to have
 * what the settings need.
 *
 * @param running the images that the cluster's pods run. Without a cluster it is undefined, and registries are only
 * asked about images that the table says do not exist.
 */
export async function imageFindings(
  settings: Settings,
  running?: string[],
  ask: AskRegistry = askRegistry,
): Promise<Finding[]> {
  return distinctFindings([
    ...(await existenceFindings(settings, running, ask)),
    ...imageNeeds(settings).flatMap((need) => contentFinding(settings, need) ?? []),
  ]);
}

/** Reports a registry's problem once, not for each of its images. */
const distinctFindings = (findings: Finding[]): Finding[] => [
  ...new Map(findings.map((finding) => [finding.what, finding])).values(),
];

/** A published image that the settings select by its release. */
interface DefaultImage {
  name: ImageName;
  service: ServiceName;
  release: string;
  reference: string;
  /** The setting that names another image. */
  key: string;
}

function defaultImages(settings: Settings): DefaultImage[] {
  if (settings.imageRegistry !== "") return [];
  const images = settings.services
    .filter((service) => settings[service].image === undefined)
    .map((service): DefaultImage => ({
      name: service,
      service,
      release: releaseOf(settings, service),
      reference: imageOf(settings, service),
      key: `genestack:${service}.image`,
    }));
  const monitors = monitorsImageOf(specOf(settings));
  if (monitors !== undefined && settings.masakari.monitorsImage === undefined)
    images.push({
      name: "masakari-monitors",
      service: "masakari",
      release: releaseOf(settings, "masakari"),
      reference: monitors,
      key: "genestack:masakari.monitorsImage",
    });
  return images;
}

async function existenceFindings(
  settings: Settings,
  running: string[] | undefined,
  ask: AskRegistry,
): Promise<Finding[]> {
  const defaults = defaultImages(settings);
  const login = loginOf(settings);
  const findingOf = async (reference: string): Promise<Finding | undefined> => {
    const image = defaults.find((one) => one.reference === reference);
    const isUnpublished = image !== undefined && !isPublished(image.name, image.release);
    const { exists, finding }: Answer = running || isUnpublished ? await ask(reference, login) : {};
    if (exists) return undefined;
    if (isUnpublished) return unpublished(image);
    return finding ?? (image && !publishedBuild(image.name, image.release) ? unlisted(image) : undefined);
  };
  const wanted = imagesOf(settings).filter((reference) => !running?.includes(reference));
  return (await Promise.all(wanted.map(findingOf))).flatMap((finding) => finding ?? []);
}

function loginOf({ imageRegistry, imageRegistryLogin: { username, password } }: Settings): Login | undefined {
  const [host = ""] = imageRegistry.split("/");
  return username && password ? { host, username, password } : undefined;
}

function unpublished({ name, service, release, reference, key }: DefaultImage): Finding {
  const releases = tableReleases.filter((other) => isPublished(name, other));
  return {
    what: `genestack:${service}: no usable image of ${name} ${release} is published (${reference})`,
    remedy: `set genestack:${service}.release to one of ${releases.join(", ")}; or build an image and set ${key}`,
    blocks: "every update",
  };
}

function unlisted({ name, service, release, reference, key }: DefaultImage): Finding {
  return {
    what: `genestack:${service}: it is not known whether an image of ${name} ${release} is published`,
    remedy: `check that ${reference} exists, or set ${key}`,
    blocks: "nothing",
  };
}

/** Undefined if the table does not know the image: the user has named or built it. */
function contentsOf(settings: Settings, image: ImageNeed["image"]): Contents | undefined {
  const isOwn = settings.imageRegistry !== "";
  if (image === "libvirt") {
    const compute = computeOf(specOf(settings));
    if (compute.driver === "libvirt" && compute.image !== undefined) return undefined;
    return isOwn ? ownLibvirt : publishedLibvirt;
  }
  if (settings[image].image !== undefined) return undefined;
  const release = releaseOf(settings, image);
  if (!isOwn) return publishedBuild(image, release);
  return ownOpenstack.releases.includes(release) ? ownOpenstack : undefined;
}

function contentFinding(settings: Settings, need: ImageNeed): Finding | undefined {
  const { setting, image, software, purpose, optional } = need;
  const { lacks = [], unconfirmed = [] } = contentsOf(settings, image) ?? {};
  const isMissing = lacks.includes(software);
  if (!isMissing && !unconfirmed.includes(software)) return undefined;
  const reference = image === "libvirt" ? libvirtImageOf(settings) : imageOf(settings, image);
  const key = image === "libvirt" ? "genestack:nova.compute.image" : `genestack:${image}.image`;
  return {
    what: `${setting} needs ${software} for ${purpose}, which ${reference} ${isMissing ? "lacks" : "may lack"}`,
    remedy: [
      ...alternatives(settings, need),
      `set ${key} to an image that has it (to keep this image unchecked, set it to ${reference})`,
    ].join("; or "),
    blocks: isMissing && !optional ? "every update" : "nothing",
  };
}

/** Other releases and registries whose image is known to have the software. */
function alternatives(settings: Settings, { image, software }: ImageNeed): string[] {
  const has = (contents: Contents | undefined): boolean => contents?.has?.includes(software) ?? false;
  if (image === "libvirt") return [];
  const release = releaseOf(settings, image);
  if (settings.imageRegistry !== "")
    return has(publishedBuild(image, release))
      ? [
          `set genestack:${image}.image to the published ${imageOf({ ...settings, imageRegistry: "" }, image)}`,
        ]
      : [];
  // Databases cannot be downgraded.
  const newer = tableReleases.find((other) => other > release && has(publishedBuild(image, other)));
  return [
    ...(newer ? [`set genestack:${image}.release to ${newer}`] : []),
    ...(has(ownOpenstack) && ownOpenstack.releases.includes(release)
      ? ["run `genestack images push REGISTRY` and set genestack:imageRegistry"]
      : []),
  ];
}

export const images = defineCheck({
  id: "images",
  ensures: "The images exist, and have what the settings need",
  needs: [],
  uses: ["images"],
  run: ({ images }, { settings }: Spec) => imageFindings(settings, images),
});
