import { existsSync } from "node:fs";
import { join } from "node:path";
import { bin } from "../../lib/paths";
import { attempt, run } from "../../lib/run";
import { onNode } from "./namespaces";
import { network, type Node, processName } from "./node";
import { policyKubeconfig, policyUser } from "./pki";
import { goTuning, pidOf, ready, sleep, startProcess } from "./process";

/** RBAC for the controller: what it watches, and the node whose address it looks up. */
export const policyRbac: object[] = [
  {
    apiVersion: "rbac.authorization.k8s.io/v1",
    kind: "ClusterRole",
    metadata: { name: policyUser },
    rules: [
      { apiGroups: [""], resources: ["pods", "namespaces"], verbs: ["list", "watch"] },
      { apiGroups: [""], resources: ["nodes"], verbs: ["get"] },
      { apiGroups: ["networking.k8s.io"], resources: ["networkpolicies"], verbs: ["list", "watch"] },
    ],
  },
  {
    apiVersion: "rbac.authorization.k8s.io/v1",
    kind: "ClusterRoleBinding",
    metadata: { name: policyUser },
    roleRef: { apiGroup: "rbac.authorization.k8s.io", kind: "ClusterRole", name: policyUser },
    subjects: [{ apiGroup: "rbac.authorization.k8s.io", kind: "User", name: policyUser }],
  },
];

/** Without it, traffic between pods on the same bridge bypasses iptables. */
const filterBridges = "net.bridge.bridge-nf-call-iptables=1";

/** Uses each kernel feature that the controller needs. Run it in a throwaway network namespace. */
const kernelProbe = [
  "ipset create addresses hash:ip",
  "ipset create networks hash:net",
  "iptables -w -A FORWARD -m set --match-set addresses src -m physdev --physdev-is-bridged -j REJECT",
  "iptables -w -A FORWARD -m addrtype --src-type LOCAL -m conntrack --ctstate INVALID -m limit -j NFLOG",
  `sysctl -qw ${filterBridges}`,
].join("\n");

/** Starts the NetworkPolicy controller of a registered node, unless it runs. Warns if the kernel cannot support it. */
export async function startNetworkPolicy(node: Node): Promise<void> {
  const name = processName(node, "network-policy");
  // A running cluster that predates the controller gets the kubeconfig at its next `make up`.
  if (pidOf(name) !== undefined || !existsSync(policyKubeconfig(node))) return;
  const probe = await attempt("unshare", ["--net", "sh", "-euc", kernelProbe]);
  if (probe.code !== 0)
    return console.warn(
      `  warning: NetworkPolicies are not enforced on ${node.name}: ${probe.stderr.trim().split("\n")[0]}\n` +
        "  fix: use a kernel with ip_set, xt_set, xt_physdev, xt_NFLOG and br_netfilter",
    );
  await run(...onNode(node, "sysctl", ["-qw", filterBridges]));
  const args = [
    `--kubeconfig=${policyKubeconfig(node)}`,
    `--node=${node.name}`,
    `--service-cluster-ip-range=${network.services}`,
  ];
  startProcess(name, ...onNode(node, join(bin, "network-policy"), args), goTuning(node.isolated));
  // The first sync appends this rule.
  const rules = () => run(...onNode(node, "iptables", ["-w", "-S", "KUBE-ROUTER-FORWARD"]));
  await ready(name, 120, async () => (await rules()).includes("-j ACCEPT"));
}

/** The controller's ipsets in the output of `ipset list -name`. A kill during a sync leaves a `TMP-` set. */
export const policySets = (names: string): string[] =>
  names.split("\n").filter((name) => /^(KUBE-SRC|KUBE-DST|TMP)-[A-Z2-7]{16}$/.test(name));

/** Destroys the controller's ipsets on the machine. Remove the iptables rules that refer to them first. */
export async function removePolicySets(): Promise<void> {
  // The kernel releases the references of deleted rules asynchronously.
  for (let round = 0; round < 25; round++) {
    // ipset is not installed if the cluster predates the controller.
    const listed = await attempt("ipset", ["list", "-name"]).catch(() => undefined);
    const sets = policySets(listed?.stdout ?? "");
    if (sets.length === 0) return;
    const input = sets.map((name) => `destroy ${name}\n`).join("");
    if ((await attempt("ipset", ["restore"], { input })).code === 0) return;
    await sleep(0.2);
  }
  console.warn("  warning: ipsets of the NetworkPolicy controller are still in use; fix: make down");
}
