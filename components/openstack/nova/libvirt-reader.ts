import type { Workload } from "../../service/description";
import { usualNodes } from "./compute";
import { readOnlySocket, sockets } from "./libvirt";

export const readOnlyUri = `qemu+unix:///system?socket=${readOnlySocket}`;

/** An agent on each compute node that looks at its servers, and cannot change them. */
export const libvirtReader = (
  labels: Record<string, string> = usualNodes.libvirt,
): Omit<Workload, "command"> => ({
  kind: "DaemonSet",
  nodes: { labels },
  maxUnavailable: "20%",
  volumes: { libvirt: { path: sockets, host: sockets, readOnly: true } },
  // libvirtd refuses users that its own image does not know. Every image has this one, nobody.
  privileges: { user: 65534 },
});
