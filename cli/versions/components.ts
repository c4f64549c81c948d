import { maintenanceOf, newestRelease } from "../../releases/maintenance";
import { imageOf, imagesOf, releaseOf } from "../../settings/images";
import type { ServiceName, Settings } from "../../settings/schema";
import { table } from "../output";
import type { RunningContainer } from "./pods";

/** A service of OpenStack, or something that it stands on, as declared and as it runs. */
export interface Component {
  name: string;
  /** Of OpenStack. */
  release?: string;
  /** The last day with fixes, or "over". */
  maintained?: string;
  /** As the stack declares it. */
  image: string;
  /** Of what runs. */
  digests: string[];
  containers: RunningContainer[];
  /** What is not as declared, each in a sentence. */
  drift: string[];
}

/** The services that a stack declares, then what they stand on, then what runs and nobody has declared. */
export function componentsOf(settings: Settings, running: RunningContainer[]): Component[] {
  const known = new Set(settings.services.map((service) => imageOf(settings, service)));
  const others = imagesOf(settings).filter((image) => !known.has(image));
  // A patch may name an image.
  const written = JSON.stringify(settings);
  // What stands beside a service's own programs has an image of its own, which is declared as well.
  const own = running.filter(({ image }) => !others.includes(image));
  const services = settings.services.map((service) => serviceOf(settings, service, own));
  const companions = others.map((image) =>
    component(
      { name: nameOf(image), image },
      running.filter((container) => container.image === image),
    ),
  );
  const seen = new Set([...services, ...companions].flatMap(({ containers }) => containers));
  const foreign = running.filter((container) => !seen.has(container) && !known.has(container.image));
  return [
    ...services,
    ...companions.filter(({ containers }) => containers.length > 0),
    ...strangers(foreign).map((one) => (written.includes(`"${one.image}"`) ? { ...one, drift: [] } : one)),
  ];
}

function serviceOf(settings: Settings, service: ServiceName, running: RunningContainer[]): Component {
  const [release, image] = [releaseOf(settings, service), imageOf(settings, service)];
  const patched = JSON.stringify(settings[service].patches ?? []);
  const own = running.filter((container) => container.service === service);
  const wrong = own.filter((container) => container.image !== image && !patched.includes(container.image));
  const found = component({ name: service, image }, own);
  return {
    ...found,
    ...{ release, maintained: maintenanceOf(release) },
    drift: [
      ...(own.length === 0 ? ["no pod is running"] : []),
      ...wrong.map(({ pod, container, image }) => `${pod}, container ${container}, runs ${image}`),
      ...found.drift,
    ],
  };
}

function component(declared: Pick<Component, "name" | "image">, containers: RunningContainer[]): Component {
  const digests = [
    ...new Set(
      containers.flatMap(({ image, digest }) => (image === declared.image && digest ? [digest] : [])),
    ),
  ];
  const drift = digests.length > 1 ? [`nodes have ${digests.length} different images under that name`] : [];
  return { ...declared, digests, containers, drift };
}

/** By image: what runs with one that is not the stack's own choice. */
function strangers(containers: RunningContainer[]): Component[] {
  return [...new Set(containers.map(({ image }) => image))].map((image) => {
    const own = containers.filter((container) => container.image === image);
    const { pod, container } = own[0]!;
    const found = component({ name: nameOf(image), image }, own);
    return {
      ...found,
      drift: [`${pod}, container ${container}, runs this image, which the stack does not declare`],
    };
  });
}

/** `mariadb` of docker.io/library/mariadb:11.8.6@sha256:... */
const nameOf = (image: string): string => /([^/:@]+)(:[^/@]*)?(@.*)?$/.exec(image)![1]!;

/** The version of the package in a pod, or why it is not known. */
type Shown = Component & { package?: string };

/** A table for people, with what is wrong below it. */
export function reportOf(components: Shown[]): string {
  const packages = components.some((one) => one.package !== undefined);
  const rows = components.map((one) => [
    one.name,
    one.release ?? "-",
    one.maintained ?? "-",
    ...(packages ? [one.package ?? "-"] : []),
    one.digests[0]?.slice(7, 19) ?? "-",
    readiness(one),
    one.image.split("@")[0]!,
  ]);
  const header = [
    "component",
    "release",
    "maintained until",
    ...(packages ? ["package"] : []),
    "digest",
    "ready",
    "image",
  ];
  const drift = components.flatMap(({ name, drift }) => drift.map((text) => `${name}: ${text}`));
  const old = components.filter(({ maintained }) => maintained === "over").length;
  return [
    table(header, rows),
    ...(old > 0
      ? [`\n${old} services run unmaintained releases. The newest release is ${newestRelease}.`]
      : []),
    ...(drift.length > 0 ? [`\nDifferences from the stack:\n  - ${drift.join("\n  - ")}`] : []),
  ].join("\n");
}

const readiness = ({ containers }: Component): string =>
  `${containers.filter(({ ready }) => ready).length}/${containers.length}`;
