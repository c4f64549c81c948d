import * as pulumi from "@pulumi/pulumi";
import { Cloud } from "./components/cloud";
import { installStructDecoder } from "./lib/struct-decoder";
import { overlaid, overlayOf } from "./settings/overlay";
import { readSettings } from "./settings/read";

installStructDecoder();

const overlay = overlayOf(pulumi.getStack());
if (overlay) pulumi.log.info(`applying the overlay ${overlay} to the stack's settings`);
// The SDK's types leave it out.
const { isConfigSecret } = pulumi.runtime as unknown as { isConfigSecret: (key: string) => boolean };
const settings = readSettings(overlaid(pulumi.runtime.allConfig(), overlay), isConfigSecret);
const cloud = new Cloud("cloud", { settings });

/** Public URL of each service. */
export const endpoints = cloud.endpoints;

/** What the domain's names are to lead to in the DNS, where the stack has a gateway. */
export const gatewayAddresses = cloud.gatewayAddresses;

/** OpenStack release and image of each service. */
export const components = cloud.components;

export const region = settings.region;

/** Password of the user `admin`; show it with `pulumi stack output adminPassword --show-secrets`. */
export const adminPassword = cloud.adminPassword;
