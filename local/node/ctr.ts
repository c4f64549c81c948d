import { attempt } from "../../lib/run";
import type { Node } from "./node";

/** Runs ctr, the client of containerd, on the pods of a node. */
export const ctrOn = (node: Node, timeout: number, ...args: string[]) =>
  attempt("ctr", ["-a", node.socket, "-n", "k8s.io", ...args], { timeout });
