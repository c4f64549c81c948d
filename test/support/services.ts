import { buildImages } from "../../images";
import { pushImages } from "../../local/node/registry";
import { listConfig, settingsFrom } from "../../local/stack";
import { imagesOf } from "../../settings/images";
import { defaultServices, type ServiceName } from "../../settings/schema";
import { openstack, pulumi, up } from "./cloud";
import { as, type Member } from "./member";
import type { Overlay } from "./preview";

/** Gives the running cloud further services, and its registry their images; `up()` takes them away again. */
export async function addServices(services: ServiceName[], settings: Overlay = {}): Promise<void> {
  const overlay = { "genestack:services": [...new Set([...defaultServices, ...services])], ...settings };
  const { stdout } = await pulumi([...listConfig], overlay);
  await pushImages(await buildImages(imagesOf(await settingsFrom(stdout))));
  await up(overlay);
}

/** Headers of requests to an API, with a token of a member or else of the administrator. */
export async function headersOf(member?: Member): Promise<Record<string, string>> {
  const { id } = await (member ? as(member, "token", "issue") : openstack("token", "issue"));
  return { "x-auth-token": id, "content-type": "application/json" };
}
