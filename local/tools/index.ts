import { existsSync, lstatSync, mkdirSync, readlinkSync, rmSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { buildGo, builtPath, type GoProgram } from "../../images/tools/go";
import { buildHelm } from "../../images/tools/helm";
import { obtain } from "../../images/tools/obtain";
import { bin } from "../../lib/paths";
import type { Node } from "../node/node";
import { etcdRelease, kubernetesRelease } from "./releases";

const version = "k8s.io/component-base/version";

/** Kubernetes and etcd. Charts ask the server for its version. */
const kube: GoProgram = {
  name: "kube",
  module: "local/go/kubernetes",
  package: "./kube",
  variables: {
    [`${version}.gitVersion`]: "v1.36.4",
    [`${version}.gitMajor`]: "1",
    [`${version}.gitMinor`]: "36",
    [`${version}.gitTreeState`]: "clean",
  },
};

/** metrics-server, the volume provisioner and the load balancer. */
const addons: GoProgram = { name: "addons", module: "local/go/kubernetes", package: "./addons" };

const coredns: GoProgram = { name: "coredns", module: "local/go/kubernetes", package: "./coredns" };
const networkPolicy: GoProgram = { name: "network-policy", module: "local/go/network-policy", package: "." };

/** Holds the namespaces of pods and of isolated nodes. */
export const pause: GoProgram = { name: "pause", module: "local/go/kubernetes", package: "./pause" };

/** The S3 gateway of Versity. */
export const objectStore: GoProgram = {
  name: "object-store",
  module: "local/go/object-store",
  package: "github.com/versity/versitygw/cmd/versitygw",
};

/** Whether the largest part of the tools is there already. */
export const toolsAreBuilt = (): boolean => existsSync(builtPath(addons));

/** Builds what the nodes and their user need, one after the other: each build takes all cores. */
export async function installTools(nodes: Node[]): Promise<void> {
  for (const release of [kubernetesRelease, etcdRelease])
    for (const name of release.files) link(name, await obtain(name, release, kube));
  for (const name of ["metrics-server", "volume-provisioner", "load-balancer"])
    link(name, await buildGo(addons));
  link("coredns", await buildGo(coredns));
  link(networkPolicy.name, await buildGo(networkPolicy));
  link("pause", await buildGo(pause));
  link("helm", await buildHelm());
  if (nodes.some(({ isolated }) => isolated)) link(objectStore.name, await buildGo(objectStore));
}

/** Puts an executable of the cache on the PATH of this checkout. */
export function link(name: string, target: string): void {
  const path = join(bin, name);
  if (existsSync(path) && lstatSync(path).isSymbolicLink() && readlinkSync(path) === target) return;
  mkdirSync(bin, { recursive: true });
  rmSync(path, { force: true });
  symlinkSync(target, path);
}
