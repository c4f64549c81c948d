import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import { updateCephOverlays } from "../../local/ceph/overlay";
import { cephOverlays } from "../../local/environment";
import { up } from "../../local/up";
import { merge } from "../../settings/overlay";
import { cloudSettings } from "../../settings/read";
import { type Api, apiAs } from "./api";
import { guestResources, localCeph, serveGuestImage, writeOverlay } from "./ceph";

/** Deploys `base` on three nodes with real instances and volumes, and logs in as the administrator. */
export async function startBaseWithCeph(settings: object = {}): Promise<Api> {
  updateCephOverlays(cloudSettings({ footprint: "base", domain: "genestack.test", ceph: localCeph }));
  const defaults = {
    ...parse(readFileSync(join(cephOverlays, "Pulumi.base.yaml"), "utf8")).config,
    "genestack:services": ["keystone", "glance", "placement", "cinder", "neutron", "nova"],
    "genestack:ceph": localCeph,
    "genestack:resources": guestResources(await serveGuestImage()),
  };
  const overlay = writeOverlay("base", merge(defaults, settings) as object);
  Object.assign(process.env, await up({ stack: "base", cluster: "local", overlay }));
  return apiAs();
}
