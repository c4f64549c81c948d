import type { Workload } from "../../service/description";
import { ceph, rbdClient } from "../../service/storage";
import type { VolumeBackend } from "./backends";

/**
 * Lets a pod attach the volumes of all rbd backends, for backups and migrations. os-brick reads keyrings only from
 * /etc/ceph/CLUSTER.client.USER.keyring, and each backend uses its own name as the cluster's.
 */
export function withKeyrings(workload: Workload, backends: Record<string, VolumeBackend>): Workload {
  const pools = Object.entries(backends).flatMap(([name, backend]) =>
    backend.type === "rbd"
      ? { ...ceph("cinder", name, backend), link: `/etc/ceph/${name}.client.${backend.user}.keyring` }
      : [],
  );
  if (pools.length === 0) return workload;
  const script = 'while [ $# -gt 0 ]; do ln -sf "$1" "$2"; shift 2; done';
  const paths = pools.flatMap(({ keyring, link }) => [keyring, link]);
  return {
    ...rbdClient(workload),
    init: { keyrings: { command: ["sh", "-euc", script, "keyrings", ...paths] } },
    volumes: Object.assign(
      { ...workload.volumes, keyrings: { path: "/etc/ceph" } },
      ...pools.map(({ access }) => access.volumes),
    ),
  };
}
