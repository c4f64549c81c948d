import { kubectl, namespace } from "./cloud";

const options = ["--no-leader-only", "--db=unix:/run/ovn/db.sock"];

/** Runs the database's CLI on its first replica. */
const client =
  (database: "nb" | "sb") =>
  (...args: string[]) =>
    kubectl("exec", "-n", namespace, `ovn-${database}-0`, "--", `ovn-${database}ctl`, ...options, ...args);

export const nbctl = client("nb");
export const sbctl = client("sb");

/** kubectl's arguments to run a command beside the Open vSwitch of a cloud with one node. */
export const inController = ["exec", "-n", namespace, "daemonset/ovn-controller", "-c", "controller", "--"];

export const vsctl = (...args: string[]) =>
  kubectl(...inController, "ovs-vsctl", "--db=unix:/run/openvswitch/db.sock", ...args);
