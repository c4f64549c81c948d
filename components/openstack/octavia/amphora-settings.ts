import { z } from "zod";
import { subnet } from "../../../lib/subnet";
import { imageReference } from "../../service/settings";

/** Load balancers that are servers with HAProxy: they know HTTP and TLS, which OVN's do not. */
export const amphoraSettings = z.strictObject({
  /** Container image with the servers' disk at /disk.qcow2, and `cp`. Default: that of `imageRegistry`. */
  image: imageReference.optional(),
  /** Of the management network. The cluster's own pods, Services and nodes must have other addresses. */
  subnet: subnet(24).default("172.29.240.0/20"),
  /** Of each server: processors, MiB of memory, GiB of disk. */
  flavor: z
    .strictObject({
      vcpus: z.int().min(1).default(1),
      ram: z.int().min(512).default(1024),
      disk: z.int().min(2).default(3),
    })
    .prefault({}),
});

export interface Amphora extends z.output<typeof amphoraSettings> {
  image: string;
  /** Image of Valkey 8, which holds the controllers' jobs. */
  valkeyImage: string;
  /** Labels of the nodes that have networks of instances. Default: all nodes. */
  nodes?: Record<string, string>;
}
