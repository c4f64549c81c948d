import { createHash, randomUUID } from "node:crypto";
import { programText } from "../../components/service/program";
import { UserError } from "../../lib/error";
import { adminPassword, discover } from "../discover";
import { readScripts, runScriptPod } from "../script-pod";

/** It has either a step or a blocker. */
export interface Instance {
  id: string;
  name: string;
  status: string;
  /** False if only an unfinished migration ties it to the node. */
  isOnNode: boolean;
  /** It runs elsewhere than a restored backup says. */
  hasMoved?: true;
  /** Its affinity group has no other node. */
  isBound?: true;
  step?: "live-migrate" | "cold-migrate" | "confirm" | "wait";
  blocker?: string;
}

/** A node as Nova and Neutron see it: node_host.py. */
export interface Host {
  /** Its nova-compute. */
  service: { isUp: boolean; isEnabled: boolean; disabledByOthers: string | null } | null;
  agents: string[];
  instances: Instance[];
  staleMigrations: { id: string; instance: string; status: string }[];
  /** IDs of the instances that wait for `reclaim_instance_interval`. */
  softDeleted: string[];
  aggregates: { name: string; isBlazars: boolean }[];
  hasOtherHypervisor: boolean;
  hasOtherGateway: boolean;
}

type Action = "disable" | "migrate" | "confirm" | "verify" | "enable" | "deleteService" | "deleteAgents";

/** Runs the actions in a pod, and returns the state after them. */
export type OpenStack = (...actions: Action[]) => Promise<Host>;

/** @param timeout seconds that each migration may take */
export async function connect(node: string, timeout: number): Promise<OpenStack> {
  const { image, placement, authUrl, cas } = await discover(true);
  return async (...actions) => {
    // One pod at a time changes a node, and any number may read it.
    const id = actions.length > 0 ? createHash("sha256").update(node).digest("hex") : randomUUID();
    const pod = {
      name: `genestack-node-${id.slice(0, 8)}`,
      replacesEarlier: true,
      image,
      placement,
      scripts: {
        ...readScripts(__dirname, [
          "node.py",
          "node_host.py",
          "node_groups.py",
          "node_keys.py",
          "node_migrations.py",
        ]),
        "moved_lock.py": programText("moved_lock.py"),
      },
      input: { authUrl, cas, node, timeout, actions },
      env: [adminPassword],
      gracePeriod: 10,
    };
    let host: Host | undefined;
    await runScriptPod(pod, (line) => {
      if (line.startsWith('{"host"')) ({ host } = JSON.parse(line) as { host: Host });
      else console.log(line);
    });
    if (host) return host;
    throw new UserError(`the pod ${pod.name} failed, or another command for ${node} replaced it`, {
      remedy: "fix what its output reports, and run the command again to continue",
    });
  };
}
