import { images, pinned } from "../../releases/images";
import { releaseOf } from "../../releases/selection";
import type { Component } from "../../releases/versions";
import type { CephSettings } from "./ceph-settings";
import type { Claim } from "./description";
import type { ServiceSettings } from "./settings";

/** The settings that any service may read. */
export interface CloudSettings extends Record<Component, ServiceSettings> {
  footprint: "base" | "aio";
  release: string;
  domain: string;
  clusterDomain: string;
  imageRegistry: string;
  storageClass: string;
  retainData: boolean;
  nodeCertificates: boolean;
  ceph: CephSettings;
  services: readonly string[];
  nodes: Record<"compute" | "network", { labels?: Record<string, string> }>;
}

interface CloudFootprint {
  requests?: { cpu: string; memory: string };
  image: { storage: string; accessMode: Claim["accessMode"] };
}

/** A cloud's settings and footprint, as far as a service reads them. The type arguments are the keys that it adds. */
export interface CloudSpec<Settings = object, Footprint = object> {
  settings: CloudSettings & Settings;
  footprint: CloudFootprint & Footprint;
}

/** The image that a service is deployed with. */
export function imageOf(settings: CloudSettings, service: Component): string {
  const { image } = settings[service];
  return image === undefined
    ? images(settings.imageRegistry).openstack(service, releaseOf(settings, service))
    : pinned(image);
}

/** The volume that all pods of a service share: the footprint's, with the service's `storage` setting over it. */
export function sharedVolume({ image }: CloudFootprint, storage?: Partial<Claim>): Claim {
  return { size: image.storage, accessMode: image.accessMode, ...storage };
}
