import { Cloud } from "./components/cloud";
import { tuneSdk } from "./lib/sdk-tuning";
import { stackSettings } from "./settings/stack";

tuneSdk();

const settings = stackSettings();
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
