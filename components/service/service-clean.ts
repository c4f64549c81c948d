import type { Pod } from "./description";
import { pythonCommand } from "./program";

/** Takes services of Nova or Cinder out of their list once their pods are gone; `hosts` are those that stay. */
export const serviceClean = (
  configuration: string,
  region: string,
  serviceType: "compute" | "block-storage",
  hosts: string[],
): Pod => ({
  command: pythonCommand("service_clean.py", configuration, region, serviceType, ...hosts),
  // It asks the API for the list.
  dependsOn: ["Deployment/api"],
});
