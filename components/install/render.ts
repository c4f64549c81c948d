import type { KubeObject } from "../../lib/kube/objects";
import type { Spec } from "../../settings/footprints";
import { allRendered } from "../chart/render";
import { checkServices } from "../service/rules";
import { placed } from "./place-pods";
import type { Infrastructure, Services } from "./services";

/** A cloud's components, once its constructor has declared them all. */
export interface Declared extends Infrastructure {
  services: Services;
}

/** Waits until all charts are rendered and patched, and checks the rules across services. Returns the objects of the services and OVN. */
export async function renderedObjects({ settings }: Spec, declared: Declared): Promise<KubeObject[]> {
  const { database, queue, cache, services } = declared;
  const { keystone } = services;
  await allRendered(() =>
    checkServices({
      region: settings.region,
      database,
      queue,
      cache,
      keystone,
      services: Object.values(services),
    }),
  );
  return [...Object.values(services), services.neutron?.ovn]
    .flatMap((component) => component?.objects ?? [])
    .map((object) => placed(object, settings));
}

/**
 * Settles when the services' objects that wait for nothing exist. Pulumi writes its whole state before and after every object,
 * and half of it is the operators' CRDs, so these hundreds of small objects are created first.
 */
export async function smallObjectsCreated(
  checked: Promise<unknown>,
  declared: Promise<Declared>,
): Promise<void> {
  // The cloud itself reports a failed check.
  const hasPassed = await checked.then(
    () => true,
    () => false,
  );
  if (hasPassed) await Promise.all(Object.values((await declared).services).map(({ prepared }) => prepared));
}
