import type * as pulumi from "@pulumi/pulumi";
import type { Spec } from "../../settings/footprints";
import { imageOf } from "../../settings/images";
import type { ServiceName } from "../../settings/schema";
import { CephCheck } from "../ceph/check";
import { ObjectStorage } from "../ceph/object-storage";
import { usedPools } from "../ceph/pools";
import { DeclaredResources } from "../resources";
import { objectStorageUser, poolFor } from "../service/ceph-settings";
import type { ScriptJobArgs } from "../service/script-job";
import type { Infrastructure, Services } from "./services";

type Installed = Pick<Infrastructure, "backups" | "internalTls"> & { services: Services };

const jobArgs = ({ settings, footprint }: Spec, service: ServiceName): ScriptJobArgs => ({
  namespace: "openstack",
  image: imageOf(settings, service),
  requests: footprint.requests,
});

export function checkCeph(spec: Spec, opts: pulumi.ComponentResourceOptions): CephCheck | undefined {
  const pools = usedPools(spec);
  if (!pools[0]) return undefined;
  const { patches } = spec.settings.ceph;
  return new CephCheck("ceph", { ...jobArgs(spec, pools[0].service), pools, patches }, opts);
}

export function registerObjectStorage(
  spec: Spec,
  { services: { keystone }, backups, internalTls }: Installed,
  opts: pulumi.ComponentResourceOptions,
): void {
  const { ceph, region } = spec.settings;
  if (!ceph.objectStorage || !keystone) return;
  const restore = backups?.restoreOf("keystone");
  new ObjectStorage(
    objectStorageUser,
    { ...jobArgs(spec, "keystone"), ...ceph.objectStorage, keystone, region, internalTls, restore },
    opts,
  );
}

export function declareResources(
  spec: Spec,
  { services, backups, internalTls }: Installed,
  opts: pulumi.ComponentResourceOptions,
): void {
  const { patches, ...resources } = spec.settings.resources;
  if (Object.keys(resources).length === 0 || !services.keystone) return;
  // The first one lends its image. Those of Nova and Cinder always have qemu-img.
  const names = (["nova", "cinder", "glance", "neutron", "keystone"] as const).filter(
    (name) => services[name],
  );
  new DeclaredResources(
    "resources",
    {
      ...jobArgs(spec, names[0]!),
      resources,
      cephImages: poolFor("images", spec.settings) !== undefined,
      region: spec.settings.region,
      keystone: services.keystone,
      services: names.map((name) => services[name]!),
      restore: names.map((name) => backups?.restoreOf(name)).find(Boolean),
      internalTls,
      patches,
    },
    opts,
  );
}
