import { environment } from "./program";

/**
 * For APIs that look for their pipelines, which lie in the image, beside their configuration: a folder with both, and the
 * variable that says where it is.
 */
export function besidePipelines(service: string) {
  const folder = `/var/lib/${service}`;
  const files = [`/etc/${service}/${service}.conf`, `${environment}/etc/${service}/api-paste.ini`];
  return {
    init: { pipelines: { command: ["ln", "-s", ...files, folder] } },
    env: [{ name: `OS_${service.toUpperCase()}_CONFIG_DIR`, value: folder }],
  };
}
