import { z } from "zod";
import { type Config, config } from "../../../releases/catalogue/types";
import { labels } from "../../chart/name-settings";
import type { Groups } from "../../service/configuration";
import { consumer, type Workload } from "../../service/description";
import { helperPath, helperVolume } from "../../service/helpers";
import { environment, PROGRAMS, programs, python } from "../../service/program";
import { imageReference } from "../../service/settings";
import type { CephPool } from "../../service/storage";
import type { EnvValues } from "../../service/values";
import { diskOptions, withCeph } from "./ceph";
import { libvirt, nodeVolumes, readOnlySocket, socket } from "./libvirt";
import {
  filesSidecar,
  certificatesVolume,
  clusterDomainEnv,
  migrationNetworkEnv,
  migrationOptions,
  serversMove,
} from "./migration";
import { computeFile } from "./program-files";

const nodes = labels.optional();

/** Servers that exist in Nova's books only: for trials. `nodes`: labels of the nodes; default: all nodes. */
const fakeDriver = z.strictObject({ driver: z.literal("fake"), nodes });

/**
 * Servers of QEMU. `virtType`: `kvm` (default) needs processors that virtualise, `qemu` emulates them, for trials, and `auto`
 * does so where it must. `nodes`: labels of the nodes; default: openstack-compute-node=enabled. `image`: has libvirtd and
 * QEMU.
 */
const libvirtDriver = z.strictObject({
  driver: z.literal("libvirt"),
  virtType: z.enum(["kvm", "qemu", "auto"]).optional(),
  nodes,
  image: imageReference.optional(),
});

/** What runs servers on the nodes. */
export const compute = z.discriminatedUnion("driver", [fakeDriver, libvirtDriver]);
export type Compute = z.output<typeof fakeDriver> | LibvirtCompute;

export interface LibvirtCompute extends z.output<typeof libvirtDriver> {
  image: string;
  /** UUIDs by which volumes in Ceph name its users -> Secrets with the key `keyring`. Default: none. */
  cephKeys?: Record<string, string>;
  /** The pool for root and ephemeral disks. Default: they are files on the nodes. */
  cephDisks?: CephPool;
  /** Cinder's backends of type `files`, whose volumes of the cluster lie on the one compute node. Default: none. */
  fileBackends?: string[];
  /** MiB of memory of each node that are no server's. Default: Nova's own, 512. */
  reservedMemory?: number;
  /** Whether volumes may come over iSCSI, which needs the node's /etc/iscsi. Default: true. */
  iscsi?: boolean;
  /** DNS domain of the cluster. Default: cluster.local. */
  clusterDomain?: string;
  /** CIDR in which each node has its address for live migration. Default: its Kubernetes address is used. */
  migrationNetwork?: string;
  /** Whether each node has its own certificate for migrations. Default: all share one. */
  nodeCertificates?: boolean;
}

/** Compute nodes with settings of their own. */
export interface ComputeGroup {
  /** The one label that its nodes carry beside those of all compute nodes. */
  label: Record<string, string>;
  /** Over the service's configuration: processors for servers, ratios, devices. */
  config?: Config<"nova">;
}

/** File of a group's own options. nova-compute.conf is that of all compute nodes. */
export const groupFile = (group: string) => `nova-compute-${group}.conf`;

/** The files of all groups. */
export function groupFiles(groups: Record<string, ComputeGroup> = {}): Record<string, Groups> {
  const files = Object.entries(groups).map(([name, group]) => [
    groupFile(name),
    group.config?.["nova.conf"] ?? {},
  ]);
  return Object.fromEntries(files);
}

/** Labels of the nodes that run servers, where nothing else is said. */
export const usualNodes: Record<Compute["driver"], Record<string, string>> = {
  fake: {},
  libvirt: { "openstack-compute-node": "enabled" },
};

/**
 * A nova-compute on each compute node, and a libvirtd where the driver wants one. A node of a group has the nova-compute
 * of its group, and no other.
 */
export function computeWorkloads(
  compute: Compute,
  groups: Record<string, ComputeGroup> = {},
  vencrypt = true,
) {
  const labels = compute.nodes ?? usualNodes[compute.driver];
  const names = Object.keys(groups);
  const taken = names.map((name) => groups[name]!.label);
  const on = (files: string[], nodes: Workload["nodes"]): Workload => ({
    ...(compute.driver === "fake" ? fakeCompute(files) : libvirtCompute(files, compute)),
    nodes,
  });
  const ofGroups = names.map((name, index): [string, Workload] => [
    `compute-${name}`,
    // A node with the labels of two groups is of the one that is named first.
    on([groupFile(name)], {
      labels: { ...labels, ...groups[name]!.label },
      without: taken.slice(0, index),
    }),
  ]);
  return {
    compute: on([], { labels, without: taken }),
    ...(Object.fromEntries(ofGroups) as Record<`compute-${string}`, Workload>),
    ...(compute.driver === "libvirt"
      ? { libvirt: { ...libvirt(compute, vencrypt), nodes: { labels } } }
      : {}),
  };
}

/** The node's name is that of the host in Nova, of the chassis in OVN, and of the host in Neutron. */
const env: EnvValues[] = [
  { name: "OS_DEFAULT__HOST", field: "spec.nodeName" },
  { name: "OS_DEFAULT__MY_IP", field: "status.hostIP" },
];

/** It takes no request from anyone but the queue, knows nothing of the databases, and is one per node. */
export function novaCompute(further: string[], options: Partial<Workload>): Workload {
  const files = ["nova.conf", computeFile, ...further];
  const command = [
    `${environment}/bin/nova-compute`,
    ...files.map((file) => `--config-file=/etc/nova/${file}`),
  ];
  return consumer(command, {
    kind: "DaemonSet",
    // Servers run on; what is being done on a node when its turn comes has 60 s to end.
    maxUnavailable: "20%",
    databases: [],
    files,
    // It makes the ports of servers. The second rule is the first one's default.
    enforces: ["network:attach_external_network", "context_is_admin"],
    env,
    dependsOn: ["StatefulSet/conductor"],
    ...options,
  });
}

/**
 * Nova refuses a node whose UUID changes. The fake driver takes this one; another node of the same name, which takes the place of
 * one that is lost with its disk, has it as well.
 */
const identity = [
  "import os, pathlib, uuid",
  "node = uuid.uuid5(uuid.NAMESPACE_DNS, os.environ['OS_DEFAULT__HOST'])",
  "file = pathlib.Path('/var/lib/nova/compute_id')",
  "file.exists() or file.write_text(str(node))",
].join("; ");
const identityContainer = { command: [python, "-c", identity] };

const fakeCompute = (files: string[]) => novaCompute(files, { init: { identity: identityContainer } });

function libvirtCompute(files: string[], compute: LibvirtCompute): Workload {
  const { fileBackends = [], iscsi = true } = compute;
  const moves = serversMove(compute);
  const workload = novaCompute(files, {
    dependsOn: ["StatefulSet/conductor", "DaemonSet/libvirt"],
    // It is connected to the queue before it asks libvirt, and gives up where the answer does not suit it.
    minReadySeconds: 5,
    init: {
      // After a start of the node the pods come in any order. A libvirtd that is older than this lets root alone look on.
      libvirt: {
        command: ["/bin/sh", "-c", `until [ -S ${socket} ]; do sleep 2; done; chmod 0777 ${readOnlySocket}`],
      },
      // After it: libvirt.sh tells by the file whether the node is an old one.
      "node-identity": identityContainer,
    },
    // Device mapper and udev wait for each other with semaphores.
    host: { network: true, pid: true, ipc: true },
    // root: it connects disks and interfaces to the node, and its files to servers.
    privileges: { user: 0, privileged: true, writableRoot: true },
    env: [
      ...env,
      { name: "NAMESPACE", field: "metadata.namespace" },
      helperPath,
      ...clusterDomainEnv(compute),
      ...migrationNetworkEnv(compute),
    ],
    volumes: {
      ...nodeVolumes,
      helpers: {
        ...helperVolume,
        files: [...helperVolume.files, "mount", "iscsiadm", "cryptsetup", ...(moves ? ["ssh", "scp"] : [])],
      },
      // Volumes over iSCSI: who the node is, its sessions, and what keeps others from them.
      ...(iscsi
        ? {
            iscsi: { path: "/etc/iscsi", host: "/etc/iscsi" },
            "iscsi-nodes": { path: "/var/lib/iscsi", host: "/var/lib/iscsi" },
          }
        : {}),
      locks: { path: "/run/lock", host: "/run/lock" },
      firmware: { path: "/etc/qemu/firmware", host: "/var/lib/libvirt/firmware", readOnly: true },
      ...(moves ? { certificates: certificatesVolume } : {}),
      programs: programs("nova_compute.py", ...(moves ? ["server_files.py", "node-address.sh"] : [])),
      ...Object.fromEntries(
        fileBackends.map((name) => [
          `volumes-${name}`,
          { path: `/volumes/${name}`, claim: `volumes-${name}`, of: "cinder" },
        ]),
      ),
    },
    ...(moves ? { sidecars: { files: filesSidecar } } : {}),
  });
  const command = (workers: number) => ["sh", `${PROGRAMS}/nova-compute.sh`, ...workload.command(workers)];
  return withCeph({ ...workload, command }, compute);
}

/** Options of the driver. */
export function computeOptions(compute: Compute): { DEFAULT: Groups[string] } {
  if (compute.driver === "fake")
    return {
      DEFAULT: {
        compute_driver: "fake.PredictableNodeUUIDDriver",
        // It has nothing to move: one node is enough to resize a server.
        allow_resize_to_same_host: true,
        // Its servers take nothing of the two processors and 8 GiB that it speaks of.
        cpu_allocation_ratio: 1000,
        ram_allocation_ratio: 1000,
        disk_allocation_ratio: 1000,
        // Ten at a time, the default, would keep Neutron from answering anybody else.
        max_concurrent_builds: 2,
      },
    };
  return config("nova", {
    "nova.conf": {
      DEFAULT: {
        compute_driver: "libvirt.LibvirtDriver",
        // Nova would choose vfat or NTFS by the image's os_type. Only ext4 has its mkfs in every Nova image.
        default_ephemeral_format: "ext4",
        ...(compute.reservedMemory === undefined ? {} : { reserved_host_memory_mb: compute.reservedMemory }),
        ...(serversMove(compute) ? {} : { allow_resize_to_same_host: true }),
      },
      libvirt: {
        // Where it depends on the node, scripts/nova-compute.sh says it.
        ...(compute.virtType === "auto" ? {} : { virt_type: compute.virtType ?? "kvm" }),
        // MiB of translated code that each emulated server keeps: by default it is as much again as a small one has.
        ...(compute.virtType === "auto" || compute.virtType === "qemu" ? { tb_cache_size: 32 } : {}),
        connection_uri: `qemu+unix:///system?socket=${socket}`,
        // By default, a q35 instance can attach only one or two more volumes or ports.
        num_pcie_ports: 16,
        ...(serversMove(compute) ? migrationOptions : {}),
        ...(compute.cephDisks && diskOptions(compute.cephDisks)),
      },
      // Nova's own comparison can refuse identical nodes (bug 2039803). libvirt still checks.
      workarounds: { skip_cpu_compare_on_dest: true },
      os_vif_ovs: { ovsdb_connection: "unix:/run/openvswitch/db.sock" },
    },
  })["nova.conf"];
}
