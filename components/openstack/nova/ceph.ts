import { secretUuidOf } from "../../service/ceph-settings";
import { environmentName } from "../../service/configuration";
import type { Workload } from "../../service/description";
import { pythonCommand } from "../../service/program";
import { ceph, type CephPool, rbdClient } from "../../service/storage";
import type { LibvirtCompute } from "./compute";

/** The preflight reads it from the running nova-compute, to see where instances have their disks. */
export const poolVariable = environmentName("libvirt", "images_rbd_pool");

export const diskAccess = (pool: CephPool): ReturnType<typeof ceph> => ceph("nova", "instances", pool);

/**
 * Options of [libvirt] for instance disks in a pool. ensure_libvirt_rbd_instance_dir_cleanup would remove the directory that an
 * evacuation leaves behind, but stays off, because it also deletes an instance's directory at every hard reboot.
 */
export const diskOptions = (pool: CephPool) =>
  ({
    images_type: "rbd",
    images_rbd_ceph_conf: diskAccess(pool).file,
    rbd_user: pool.user,
    rbd_secret_uuid: secretUuidOf(pool),
    hw_disk_discard: "unmap",
  }) as const;

/** The keyring of each libvirt secret, in a folder named after its UUID. */
export function keyVolumes({ cephKeys, cephDisks }: LibvirtCompute): NonNullable<Workload["volumes"]> {
  const keys = { ...cephKeys, ...(cephDisks && { [secretUuidOf(cephDisks)]: cephDisks.secret }) };
  return Object.fromEntries(
    Object.entries(keys).map(([uuid, secret]) => [`ceph-${uuid}`, { path: `/ceph-keys/${uuid}`, secret }]),
  );
}

/** Gives nova-compute its pool. It also passes the keys to libvirtd, whose pod no update replaces. */
export function withCeph(workload: Workload, compute: LibvirtCompute): Workload {
  const volumes = keyVolumes(compute);
  if (Object.keys(volumes).length === 0) return workload;
  const command = pythonCommand("libvirt_secrets.py", "/ceph-keys");
  const init = { ...workload.init, "libvirt-secrets": { command, volumes } };
  if (!compute.cephDisks) return { ...workload, init };
  const { access } = diskAccess(compute.cephDisks);
  return {
    ...rbdClient(workload),
    init,
    files: [...workload.files!, ...Object.keys(access.texts)],
    env: [...workload.env!, { name: poolVariable, value: compute.cephDisks.pool }],
    volumes: { ...workload.volumes, ...access.volumes },
  };
}
