/* What programs of one's own import: `import { Cloud } from "genestack"`. */

export { tuneSdk } from "../lib/sdk-tuning";
export { images, type Images } from "../releases/images";
export { cloudSettings } from "../settings/read";
export { stackSettings } from "../settings/stack";
export type { SettingsInput } from "../settings/schema";
export { HelmChart, type HelmChartArgs, type Patch } from "./chart";
export { Cloud, type CloudArgs } from "./cloud";
export { providerArgs } from "./cluster/connection";
export * from "./infrastructure";
export * from "./monitoring";
export * from "./openstack";
