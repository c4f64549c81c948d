import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parse, stringify } from "yaml";
import { poolFor } from "../../components/service/ceph-settings";
import type { Settings } from "../../settings/schema";
import { cephOverlays, overlays } from "../environment";
import { network } from "../node/node";
import { usesLocalCeph } from ".";

/** With Ceph, several nodes can run real instances. Derives the overlays for that from those in local/stacks. */
export function updateCephOverlays(settings: Settings): void {
  rmSync(cephOverlays, { recursive: true, force: true });
  if (!usesLocalCeph(settings)) return;
  mkdirSync(cephOverlays, { recursive: true });
  for (const file of readdirSync(overlays)) {
    const { config } = parse(readFileSync(join(overlays, file), "utf8")) as {
      config: Record<string, object>;
    };
    const set = (service: string, values: object): void => {
      config[`genestack:${service}`] = { ...config[`genestack:${service}`], ...values };
    };
    // Beside an S3 store, Glance hides the locations that clones need.
    if (poolFor("images", settings)) set("glance", { stores: {} });
    set("cinder", { backends: {} });
    set("nova", { compute: { driver: "libvirt", virtType: "auto", nodes: {} } });
    set("neutron", {
      providerNetworks: { physnet1: { bridge: "br-ex", interface: network.provider.interface } },
    });
    writeFileSync(join(cephOverlays, file), stringify({ config }));
  }
}
