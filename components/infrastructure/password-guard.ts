import * as pulumi from "@pulumi/pulumi";
import { UserError } from "../../lib/error";
import type { KubeObject } from "../chart";
import { statefulSetOf } from "../chart/servers";
import { DatabaseAccount } from "./database-account";

/**
 * mariadb-operator runs no SQL until all Galera nodes are ready. Pods would get a new password that MariaDB does not know.
 *
 * @param live the cluster's servers and workloads
 */
export function checkAccountsCanChange(live: KubeObject[]): void {
  for (const server of live.filter(({ kind }) => kind === "MariaDB")) {
    const name = statefulSetOf(server);
    const nodes = live.find(({ kind, metadata }) => kind === "StatefulSet" && metadata.name === name);
    const [ready, replicas] = [nodes?.status?.readyReplicas, nodes?.spec.replicas];
    // Without any ready node, the cloud is being deployed or recovered.
    if (ready > 0 && ready < replicas)
      throw new UserError("a database password cannot be created or rotated now", {
        why: `only ${ready} of ${replicas} MariaDB nodes are ready, and its operator changes no account until all are`,
        remedy: "wait for the node, or replace it as described in docs/recover/lost-nodes.md",
      });
  }
}

/** Checks before the password exists, so that neither the state nor its Secret changes. Once per program, on the root component. */
export function guardDatabasePasswords(live: () => Promise<KubeObject[]>): pulumi.ResourceTransformation {
  const hook = new pulumi.ResourceHook(
    "accounts-can-change",
    async () => checkAccountsCanChange(await live()),
    {
      onDryRun: true,
    },
  );
  return ({ type, props, opts }) => {
    if (!type.startsWith("random:") || !(opts.parent instanceof DatabaseAccount)) return undefined;
    const beforeCreate = [...(opts.hooks?.beforeCreate ?? []), hook];
    return { props, opts: { ...opts, hooks: { ...opts.hooks, beforeCreate } } };
  };
}
