import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { attempt } from "../../lib/run";
import { eventually, kubectl, kubectlJson, namespace, openstack, pulumi, up } from "../support/cloud";
import { allPodsAreReady, node, nodes } from "../support/ha/cluster";
import { inProject, takeBackup } from "../support/operator";

/* Commands while a control plane node has been lost for so long that Kubernetes has evicted its pods. */

const outOfService = "node.kubernetes.io/out-of-service";

const user = `after-backup-${Date.now()}`;

let lost: string;
let backup: string;

/** A node without the backups or other files of which there is one copy. */
async function replaceableNode(): Promise<string> {
  const { items } = await kubectlJson("get", "pv");
  const single = items.filter(({ spec }) => /backup|glance|cinder/.test(spec.claimRef?.name));
  const pinned = JSON.stringify(single.map(({ spec }) => spec.nodeAffinity));
  return nodes.findLast((name) => !pinned.includes(name))!;
}

before(async () => {
  backup = await takeBackup();
  await openstack("user", "create", user);
  lost = await replaceableNode();
  await node("stop", lost);
  await kubectl("wait", "node", lost, "--for=condition=Ready=Unknown", "--timeout=100s");
  // As the eviction does after five minutes. The pods stay Terminating.
  for (const one of [namespace, "operators"])
    await kubectl(
      ...[
        "delete",
        "pods",
        "-n",
        one,
        `--field-selector=spec.nodeName=${lost}`,
        "--wait=false",
        "--ignore-not-found",
      ],
      // Only DaemonSets' pods have this label.
      "--selector=!pod-template-generation",
    );
  await eventually("the APIs answer", 300, hasLaterUser);
});

after(async () => {
  await node("start", lost);
  await attempt("kubectl", ["taint", "node", lost, `${outOfService}-`]);
  await eventually("all pods are ready", 900, allPodsAreReady);
  await up({}, "base");
});

const hasLaterUser = async () => (await openstack("user", "list")).some(({ Name }) => Name === user);
const restore = () => attempt("genestack", ["restore", backup, "--stack", "base", "--yes"], inProject);

test("The rotation of a database password is refused in the preview", async () => {
  const replace = ["--replace", "**RandomPassword::database-placement-password"];
  const { code, stdout, stderr } = await pulumi(["preview", ...replace], {}, "base");
  assert.notEqual(code, 0);
  assert.match(stdout + stderr, /only 2 of 3 MariaDB nodes are ready/);
});

test("A restore is refused before it changes any data", async () => {
  const { code, stderr } = await restore();
  assert.notEqual(code, 0);
  assert.match(stderr, new RegExp(`not ready: ${lost}[^]*${outOfService}`));
  assert.ok(await hasLaterUser());
});

test("An update changes a Deployment without waiting for MariaDB", async () => {
  const patches = [
    {
      target: { kind: "Deployment" },
      patch: { spec: { template: { metadata: { annotations: { a: "b" } } } } },
    },
  ];
  assert.equal((await up({ "genestack:placement": { patches } }, "base")).updated, 1);
  await up({}, "base");
});

test("Once the node is out of service, the restore finishes", async () => {
  await kubectl("taint", "node", lost, `${outOfService}=nodeshutdown:NoExecute`);
  await kubectl("rollout", "status", "statefulset/cache", "-n", namespace, "--timeout=5m");
  const { code, stdout, stderr } = await restore();
  assert.equal(code, 0, stdout + stderr);
  assert.equal(await hasLaterUser(), false);
});
