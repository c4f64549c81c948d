import { createHash } from "node:crypto";
import { z } from "zod";
import { anySize } from "../../../lib/quantities";
import { labels, objectName } from "../../chart/name-settings";
import { environmentName, type Configuration, type Groups } from "../../service/configuration";
import { importable } from "../../service/program";
import { type Access, ceph, cephPool } from "../../service/storage";
import type { EnvValues } from "../../service/values";

const driverOptions = z.looseObject({ volume_driver: z.string().min(1) }).superRefine((options, context) => {
  for (const name of ["volume_backend_name", "backend_host"])
    if (name in options)
      context.addIssue({
        code: "custom",
        path: [name],
        message: "omitted: it is derived from the backend's name",
      });
});

/** What holds volumes. */
export const volumeBackend = z.discriminatedUnion("type", [
  /** A pool of Ceph. `secretUuid` is that of the secret by which libvirt knows the user's key on the compute nodes. */
  cephPool.extend({ type: z.literal("rbd"), secretUuid: z.uuid() }),
  /** A volume group of LVM on the one node with the labels, which compute nodes reach by iSCSI. */
  z.strictObject({ type: z.literal("lvm"), volumeGroup: z.string().min(1), nodes: labels }),
  /** Folders of NFS servers, such as server:/export. */
  z.strictObject({
    type: z.literal("nfs"),
    shares: z.array(z.string().regex(/^\S+:\/\S*$/, "server:/folder")).min(1),
    mountOptions: z.string().min(1).optional(),
  }),
  /**
   * Any other driver of Cinder's, with the options of its group. `secretOptions` are keys of the Secret `secret`. `nodes`:
   * labels of the nodes that reach the storage; default: all do.
   * https://docs.openstack.org/cinder/latest/configuration/block-storage/volume-drivers.html
   */
  z
    .strictObject({
      type: z.literal("driver"),
      options: driverOptions,
      secret: objectName.optional(),
      secretOptions: z.array(z.string().min(1)).min(1).optional(),
      nodes: labels.optional(),
    })
    .superRefine(({ secret, secretOptions }, context) => {
      const message = "set: secret and secretOptions are only valid together";
      if (secret && !secretOptions) context.addIssue({ code: "custom", path: ["secretOptions"], message });
      if (!secret && secretOptions) context.addIssue({ code: "custom", path: ["secret"], message });
    }),
  /** Files in a volume of the cluster, which servers on one node can have: for trials. */
  z.strictObject({ type: z.literal("files"), size: anySize }),
]);
export type VolumeBackend = z.output<typeof volumeBackend>;

/** What one backend is made of: the options of its group, and what the pods need that have to do with its volumes. */
export interface Backend {
  options: Groups[string];
  access: Access;
  /** Options that are secrets, for the pod of the backend alone. */
  secrets?: EnvValues[];
  /** Whether it keeps copies of images. */
  cachesImages: boolean;
}

export function backend(name: string, chosen: VolumeBackend): Backend {
  const { options, access, secrets } = driver(name, chosen);
  // It keeps one copy of each image that volumes were made from, of those that were used last.
  const cachesImages = chosen.type !== "files";
  return {
    options: {
      volume_backend_name: name,
      // Volumes belong to the service of this name, on whatever node it runs.
      backend_host: `cinder-volume-${name}`,
      ...(cachesImages ? { image_volume_cache_enabled: true, image_volume_cache_max_count: 50 } : {}),
      ...options,
    },
    access,
    secrets,
    cachesImages,
  };
}

/** The options of each backend's group. */
export const backendGroups = (backends: Record<string, VolumeBackend>): Groups =>
  Object.fromEntries(Object.entries(backends).map(([name, chosen]) => [name, backend(name, chosen).options]));

/** Backends that a configuration enables and `backends` does not have: no pod would serve them. */
export function undeclaredBackends(
  configuration: Configuration = {},
  backends: Record<string, VolumeBackend>,
): string | undefined {
  const enabled = configuration["cinder.conf"]?.DEFAULT?.enabled_backends;
  const names = String(enabled ?? "").split(/[\s,]+/);
  const missing = names.filter((name) => name !== "" && !(name in backends));
  if (missing.length === 0) return undefined;
  const types = volumeBackend.options.map(({ shape }) => [...shape.type.values].join());
  return (
    `cinder.conf [DEFAULT] enabled_backends: no pod would serve ${missing.join(", ")}; ` +
    `declare the backends under genestack:cinder.backends, with one of the types ${types.join(", ")}`
  );
}

/** UUIDs by which volumes in Ceph name its users -> Secrets with their keyrings. */
export const cephKeys = (backends: Record<string, VolumeBackend>): Record<string, string> =>
  Object.fromEntries(
    Object.values(backends).flatMap((one) => (one.type === "rbd" ? [[one.secretUuid, one.secret]] : [])),
  );

/** Names of the backends that keep volumes as files in a volume of the cluster. */
export const fileBackends = (backends: Record<string, VolumeBackend>): string[] =>
  Object.entries(backends).flatMap(([name, { type }]) => (type === "files" ? [name] : []));

/** Names of the backends that Cinder's NFS driver serves. */
export const withNfsDriver = (backends: Record<string, VolumeBackend>): string[] =>
  Object.entries(backends).flatMap(([name, { type }]) => (type === "files" || type === "nfs" ? [name] : []));

const drivers = "cinder.volume.drivers";

function driver(name: string, chosen: VolumeBackend): Omit<Backend, "cachesImages"> {
  switch (chosen.type) {
    case "rbd": {
      const { file, access } = ceph("cinder", name, chosen);
      const { pool, user, secretUuid } = chosen;
      return {
        options: {
          volume_driver: `${drivers}.rbd.RBDDriver`,
          // Only names the keyring file: keyrings.ts.
          rbd_cluster_name: name,
          rbd_pool: pool,
          rbd_user: user,
          rbd_ceph_conf: file,
          rbd_secret_uuid: secretUuid,
        },
        access,
      };
    }
    case "lvm":
      return {
        options: {
          volume_driver: `${drivers}.lvm.LVMVolumeDriver`,
          volume_group: chosen.volumeGroup,
          target_helper: "lioadm",
        },
        access: { ...volumeGroups, nodes: { labels: chosen.nodes } },
      };
    case "nfs": {
      const file = `${name}.shares`;
      const { shares, mountOptions } = chosen;
      return {
        options: {
          nfs_shares_config: `/etc/cinder/${file}`,
          ...filesDriver,
          ...(mountOptions ? { nfs_mount_options: mountOptions } : {}),
        },
        access: { ...mounting, ...ownDriver, texts: { [file]: `${shares.join("\n")}\n` } },
      };
    }
    case "driver": {
      const { options, secret, secretOptions = [], nodes } = chosen;
      return {
        options: options as Groups[string],
        // Drivers attach volumes to copy images into them, by whatever protocol the storage speaks.
        access: { ...node, nodes: nodes && { labels: nodes } },
        secrets: secretOptions.map((option) => ({
          name: environmentName(name, option),
          secret: secret!,
          key: option,
        })),
      };
    }
    case "files":
      return files(name, chosen.size);
  }
}

/** Where the driver mounts a share, if nothing is there: os_brick/remotefs/remotefs.py. */
const mountPoint = (share: string) => `/var/lib/cinder/mnt/${createHash("md5").update(share).digest("hex")}`;

/**
 * The driver for NFS: scripts/cinder_nfs.py. It makes no snapshots while it asks no command to run as root. All commands are run
 * by the pod's own user either way: programs/sudo.
 */
const filesDriver = {
  volume_driver: "cinder_nfs.NfsDriver",
  nfs_snapshot_support: true,
  nas_secure_file_operations: "false",
};

const ownDriver = importable("cinder_nfs.py");

/** The driver for NFS, which takes the volume that is there already for the mounted share. */
function files(name: string, size: string): Pick<Backend, "options" | "access"> {
  const [file, share, claim] = [`${name}.shares`, `${name}:/volumes`, `volumes-${name}`];
  return {
    options: {
      nfs_shares_config: `/etc/cinder/${file}`,
      ...filesDriver,
      nas_secure_file_permissions: "true",
    },
    access: {
      ...ownDriver,
      texts: { [file]: `${share}\n` },
      volumes: { ...ownDriver.volumes, [claim]: { path: mountPoint(share), claim } },
      claims: { [claim]: { size, accessMode: "ReadWriteOnce" } },
    },
  };
}

/** Mounts are refused to any container that is not privileged by AppArmor's default profile. */
const mounting: Access = { privileges: { user: 0, privileged: true }, egress: [111, 2049, 20048] };

const shared = (path: string, readOnly?: true) => ({ path, host: path, readOnly });

/** Disks are the kernel's: its devices, and what connects it to those on the network. */
const node: Access = {
  privileges: { user: 0, privileged: true },
  // Device mapper and udev wait for each other with semaphores.
  host: { network: true, ipc: true },
  env: [
    { name: environmentName("DEFAULT", "my_ip"), field: "status.hostIP" },
    // Several pods on a node would else share a host name, and answers to each other's questions.
    { name: environmentName("oslo_messaging_rabbit", "hostname"), field: "metadata.name" },
  ],
  volumes: {
    devices: shared("/dev"),
    udev: shared("/run/udev", true),
    modules: shared("/lib/modules", true),
    iscsi: shared("/etc/iscsi"),
    "iscsi-nodes": shared("/var/lib/iscsi"),
  },
};

/** Volume groups are the kernel's as well, and so are the targets by which others reach their volumes. */
const volumeGroups: Access = {
  ...node,
  volumes: {
    ...node.volumes,
    lvm: shared("/run/lvm"),
    // Targets are made again from the database when the service starts.
    targets: { path: "/etc/target" },
  },
};
