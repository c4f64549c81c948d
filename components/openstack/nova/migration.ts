import type { Config } from "../../../releases/catalogue/types";
import type { Pod, Workload } from "../../service/description";
import { keysRules } from "../../service/keys";
import { PROGRAMS, pythonCommand } from "../../service/program";
import type { EnvValues, VolumeValues } from "../../service/values";
import type { Compute, LibvirtCompute } from "./compute";

/*
 * How servers move between nodes: libvirtds hand those that run over to each other, with their memory and disks, and
 * nova-computes copy the disks of those that are off.
 */

/** Where Cinder's volumes are files, servers have nowhere else to go than to the one node that has them. */
export const serversMove = (compute: Compute): boolean =>
  compute.driver === "libvirt" && !compute.fileBackends?.length;

/** Part of the service's name for the Secret by which nodes know each other: scripts/certificates.py. */
export const certificates = "node-certificates";
const secret = `nova-${certificates}`;

export const certificatesVolume: VolumeValues = { path: `/${certificates}`, secret };

/** Nodes address each other by the DNS name of their IP address, which is in the cluster's domain. */
export const clusterDomainEnv = ({ clusterDomain }: Pick<LibvirtCompute, "clusterDomain">): EnvValues[] =>
  clusterDomain ? [{ name: "CLUSTER_DOMAIN", value: clusterDomain }] : [];

export const migrationNetworkEnv = (compute: LibvirtCompute): EnvValues[] =>
  compute.migrationNetwork && serversMove(compute)
    ? [{ name: "MIGRATION_NETWORK", value: compute.migrationNetwork }]
    : [];

/** Who has that of libvirt is root on all nodes. That of QEMU is for the processes of servers. */
export const certificatesJob = (compute: LibvirtCompute): Pod => ({
  command: pythonCommand("certificates.py", secret, "libvirt", "qemu", "vnc"),
  rules: keysRules(secret),
  accounts: false,
  env: clusterDomainEnv(compute),
});

const folder = "/var/lib/nova/instances";

/** Takes and gives the files of servers: scripts/server_files.py. */
export const filesSidecar: NonNullable<Workload["sidecars"]>[string] = {
  command: pythonCommand("server_files.py", "serve", "$(NODE_IP)"),
  env: [{ name: "NODE_IP", field: "status.hostIP" }],
  volumes: {
    "files-programs": { path: PROGRAMS, files: ["server_files.py"] },
    "files-certificates": certificatesVolume,
    "files-servers": { path: folder, host: folder },
  },
  resources: { requests: { cpu: "5m", memory: "32Mi" }, limits: { memory: "256Mi" } },
};

/** Options of the driver. */
export const migrationOptions = {
  live_migration_scheme: "tls",
  live_migration_with_native_tls: true,
  // A server that writes faster than its memory is copied is slowed down until it can move.
  live_migration_permit_auto_converge: true,
} satisfies NonNullable<Config<"nova">["nova.conf"]>["libvirt"];
