import type { Workload } from "../../service/description";
import { programs } from "../../service/program";
import { keyVolumes } from "./ceph";
import type { LibvirtCompute } from "./compute";
import { certificatesVolume, migrationNetworkEnv, serversMove } from "./migration";
import { consoleVolume } from "./vencrypt";

/** Ports of consoles on a node, below those of the Kubernetes API: remote_display_port_min, _max in scripts/libvirt.sh. */
export const consolePorts: [number, number] = [5900, 6399];

/** Where libvirtd listens. */
export const sockets = "/run/libvirt";
export const socket = `${sockets}/libvirt-sock`;
export const readOnlySocket = `${socket}-ro`;

/** The node's side of libvirt's /etc: the node's own /etc may be read-only. */
const persistent = "/var/lib/libvirt/etc";

/** What libvirtd and nova-compute both see of their node. */
export const nodeVolumes = {
  // Never a folder of the pod's own: it has the node's identity, compute_id, and the disks of servers.
  state: { path: "/var/lib/nova", host: "/var/lib/nova", propagation: "Bidirectional" },
  libvirt: { path: "/var/lib/libvirt", host: "/var/lib/libvirt", propagation: "Bidirectional" },
  "libvirt-run": { path: "/run/libvirt", host: "/run/libvirt" },
  openvswitch: { path: "/run/openvswitch", host: "/run/openvswitch" },
  // Disks that are attached later come up in the node's folder only.
  devices: { path: "/dev", host: "/dev" },
  udev: { path: "/run/udev", host: "/run/udev", readOnly: true },
  modules: { path: "/lib/modules", host: "/lib/modules", readOnly: true },
} satisfies Workload["volumes"];

/**
 * libvirtd, which starts servers as processes of the node: in control groups of their own, so that they outlive the pod.
 * It listens on a socket in the node's file system, and to other nodes where servers move: whoever it lets in is root on the
 * node.
 */
export function libvirt(args: LibvirtCompute, vencrypt: boolean): Workload {
  const { image, virtType = "kvm", fileBackends = [] } = args;
  // Cinder reads and writes the files of volumes as well: this is the group of the services' own user.
  const group = fileBackends.length > 0 ? ["42424"] : [];
  return {
    kind: "DaemonSet",
    image,
    accounts: false,
    env: [
      { name: "NODE_NAME", field: "spec.nodeName" },
      { name: "NODE_IP", field: "status.hostIP" },
      ...migrationNetworkEnv(args),
    ],
    files: [],
    init: {
      check: { command: ["/bin/sh", "/programs/libvirt.sh", "check", virtType] },
      "copy-state": {
        command: ["/bin/sh", "/programs/libvirt-state.sh", "/node-etc", persistent],
        volumes: { "node-etc": { path: "/node-etc", host: "/etc", readOnly: true } },
      },
    },
    command: () => ["/bin/sh", "/programs/libvirt.sh", "run", ...group],
    checks: { ready: ["virsh", "connect", "qemu:///system"], alive: ["virsh", "connect", "qemu:///system"] },
    // Attaching and moving servers fails meanwhile: a node's turn comes when someone deletes its pod.
    strategy: "OnDelete",
    host: { network: true, pid: true },
    privileges: { user: 0, privileged: true, writableRoot: true },
    volumes: {
      ...nodeVolumes,
      // Definitions of the servers.
      servers: { path: "/etc/libvirt/qemu", host: `${persistent}/qemu` },
      logs: { path: "/var/log/libvirt", host: "/var/log/libvirt" },
      // Keys of encrypted volumes, without which a node that was off could not start their servers.
      secrets: { path: "/etc/libvirt/secrets", host: `${persistent}/secrets` },
      groups: { path: "/sys/fs/cgroup", host: "/sys/fs/cgroup" },
      ...(vencrypt ? consoleVolume : {}),
      ...(serversMove(args) ? { certificates: certificatesVolume } : {}),
      programs: programs("open-files.sh", ...(serversMove(args) ? ["node-address.sh"] : [])),
      ...keyVolumes(args),
    },
  };
}
