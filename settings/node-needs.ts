import type { NodeNeed } from "../components/service/needs";
import type { Footprint } from "./footprints";
import type { Settings } from "./schema";
import { installedServices } from "./services";

/** What the nodes must have, for the services that are deployed. */
export function nodeNeeds(settings: Settings, footprint: Footprint): NodeNeed[] {
  return installedServices(settings).flatMap((service) => service.nodeNeeds?.({ settings, footprint }) ?? []);
}
