import { mainWorkload, type Pod, type ServiceDescription } from "./description";
import { environment, pythonCommand } from "./program";
import type { Surroundings } from "./surroundings";

/** No cloud is upgraded to it. */
const oldestRelease = "2024.1";

/** The Job that runs `<service>-status upgrade check`, by its name; none where there is nothing to ask. */
export function upgradeCheck(
  description: ServiceDescription,
  { release, image }: Surroundings,
): Record<string, Pod> {
  const { name, checksUpgrades, obsoleteCheck } = description;
  if (!checksUpgrades || release <= oldestRelease) return {};
  const api = `${name}-${mainWorkload(description)}`;
  const status = [`${environment}/bin/${name}-status`, "upgrade", "check"];
  return {
    "upgrade-check": {
      command: pythonCommand("upgrade_check.py", release, image, api, ...status),
      ...(obsoleteCheck ? { env: [{ name: "OBSOLETE_CHECK", value: obsoleteCheck }] } : {}),
      rules: [{ apiGroups: ["apps"], resources: ["deployments"], resourceNames: [api], verbs: ["get"] }],
    },
  };
}
