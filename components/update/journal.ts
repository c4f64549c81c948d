import { hostname } from "node:os";
import * as pulumi from "@pulumi/pulumi";
import { messageOf } from "../../lib/error";
import { connect, type Kubectl, namespace } from "../../lib/kube/client";
import { delayDependents } from "../chart/rollout";
import type { Target } from "../cluster/bind";
import { type Entry, journalName, readJournal } from "../live/journal";

/** They take about half of the 1 MiB that a ConfigMap can hold. */
const keptEntries = 5000;

/** Records who runs the update and which passwords it rotates, for `genestack history`. */
export function keepJournal(target: Promise<Target>): pulumi.ResourceTransformation {
  const record = async (write: (kubectl: Kubectl) => Promise<unknown>): Promise<void> => {
    await write(connect((await target).flags)).catch((error: unknown) =>
      pulumi.log.warn(`the history will lack a detail of this update: ${messageOf(error)}`),
    );
  };
  const hook = new pulumi.ResourceHook("record-rotation", async ({ urn, name }) => {
    const rotated = name.replace(/-password$/, "");
    if ((await target).urns?.includes(urn)) await record((kubectl) => add(kubectl, rotated, { rotated }));
  });
  return ({ resource, type, props, opts }) => {
    // The first update has nowhere to write until then. Nothing needs to wait for the entry.
    const isNamespace = type === "kubernetes:core/v1:Namespace" && props.metadata.name === namespace;
    if (isNamespace && !pulumi.runtime.isDryRun())
      delayDependents(resource, async () => void record(addUser));
    if (!type.endsWith(":RandomPassword")) return undefined;
    const afterCreate = [...(opts.hooks?.afterCreate ?? []), hook];
    return { props, opts: { ...opts, hooks: { ...opts.hooks, afterCreate } } };
  };
}

async function addUser(kubectl: Kubectl): Promise<void> {
  const [account, journal] = await Promise.all([
    kubectl(["auth", "whoami", "--output=jsonpath={.status.userInfo.username}"]),
    readJournal(kubectl, 60),
  ]);
  const person = process.env.GITHUB_ACTOR ?? process.env.USER ?? "unknown";
  const expired = journal.slice(0, -keptEntries).map(({ key }) => key);
  await add(kubectl, "user", { user: `${person} on ${hostname()}, as ${account}` }, expired);
}

/** @param name tells entries of the same millisecond apart */
async function add(kubectl: Kubectl, name: string, entry: Entry, expired: string[] = []): Promise<void> {
  const empty = { apiVersion: "v1", kind: "ConfigMap", metadata: { name: journalName } };
  await kubectl(["apply", "--server-side", "--filename=-"], { input: JSON.stringify(empty) });
  const data = {
    ...Object.fromEntries(expired.map((key) => [key, null])),
    [`${Date.now()}-${name}`]: JSON.stringify(entry),
  };
  await kubectl(["patch", "configmap", journalName, "--type=merge", `--patch=${JSON.stringify({ data })}`]);
}
