import assert from "node:assert/strict";
import { kubectl, namespace } from "./cloud";

const options = ["--no-leader-only", "--db=unix:/run/ovn/db.sock"];

/** Runs the database's CLI on its first replica. */
const client =
  (database: "nb" | "sb") =>
  (...args: string[]) =>
    kubectl("exec", "-n", namespace, `ovn-${database}-0`, "--", `ovn-${database}ctl`, ...options, ...args);

export const nbctl = client("nb");
export const sbctl = client("sb");

/** The first replica of each database is a member of a Raft cluster of this size. Also for `eventually`. */
export async function assertOvnMembers(count: number): Promise<true> {
  const status = ["ovs-appctl", "--target=/run/ovn/server.ctl", "cluster/status"];
  for (const [pod, database] of Object.entries({
    "ovn-nb-0": "OVN_Northbound",
    "ovn-sb-0": "OVN_Southbound",
  })) {
    const text = await kubectl("exec", "-n", namespace, pod, "--", ...status, database);
    assert.match(text, /Status: cluster member/);
    assert.equal(text.match(/^ +\w+ \(\w+ at ssl:/gm)?.length, count, text);
  }
  return true;
}

/** kubectl's arguments to run a command beside the Open vSwitch of a cloud with one node. */
export const inController = ["exec", "-n", namespace, "daemonset/ovn-controller", "-c", "controller", "--"];

export const vsctl = (...args: string[]) =>
  kubectl(...inController, "ovs-vsctl", "--db=unix:/run/openvswitch/db.sock", ...args);
