import { scaleDownDisabled } from "../../components/openstack/nova/scale-down-guard";
import { UserError } from "../../lib/error";
import { kubectl } from "../../lib/kube/client";
import { moveGateways, restoreGateway } from "./gateways";
import type { NodeState } from "./inspect";
import { confirmationPlan, instancePlan, requireEmpty } from "./instances";
import { agentPods, replacePod, waitFor, waitUntilReady } from "./kubernetes";
import type { Host, OpenStack } from "./openstack";
import { join, type Plan, type Step } from "./plan";

export type Planner = (node: NodeState, openstack: OpenStack) => Plan;

export const drainPlan: Planner = (node, openstack) =>
  join(instancePlan(node, openstack), gatewayPlan(node), podPlan(node, openstack), volumePlan(node), {
    steps: [
      {
        title: `Verify that the node is empty${node.isReady ? ", and that its agents are up" : ""}`,
        run: () => requireDrained(node, openstack),
      },
    ],
  });

export const undrainPlan: Planner = (node, openstack) => {
  const { name, service } = node;
  const steps: Step[] = [
    { title: "Verify that the node's agents are up", run: () => verify(node, openstack) },
  ];
  if (node.gatewayPorts)
    steps.push({ title: "Make it a gateway chassis again", run: () => restoreGateway(name) });
  if (service)
    steps.push({
      title: service.disabledByOthers
        ? `Leave nova-compute disabled, because no drain disabled it: ${JSON.stringify(service.disabledByOthers)}`
        : "Enable nova-compute",
      run: () => openstack("enable"),
    });
  const blockers = node.isReady ? [] : [`the node is not ready; see \`kubectl describe node ${name}\``];
  return join({ steps, blockers }, confirmationPlan(node, openstack));
};

export const removePlan: Planner = (node, openstack) => {
  const { keys = [], siteDaemonSets = [], computeStays, networkStays } = node.labels ?? {};
  const steps: Step[] = [];
  if (keys.length > 0)
    steps.push({
      title: `Remove the node's labels ${keys.join(", ")}`,
      run: async () => {
        requireEmpty(node, await openstack());
        await kubectl(["label", "node", node.name, ...keys.map((key) => `${key}-`)]);
      },
    });
  // A running agent would register again. Pods of a node that is down never finish terminating.
  const leaving = networkStays ? /^nova-/ : /^(nova|neutron|ovn)-/;
  const running = async (): Promise<string[]> =>
    Object.keys(await agentPods(node.name)).filter((name) => leaving.test(name));
  if (node.isReady)
    steps.push({ title: "Wait until its agents have stopped", run: () => waitFor("pods to stop", running) });
  steps.push({ title: "Delete its compute service from Nova", run: () => openstack("deleteService") });
  if (!networkStays)
    steps.push({ title: "Delete its agents from Neutron", run: () => openstack("deleteAgents") });
  if (node.isScaleDownDisabled)
    steps.push({
      title: "Let the cluster autoscaler delete the node",
      run: async () => void (await kubectl(["annotate", "node", node.name, `${scaleDownDisabled}-`])),
    });
  const blockers =
    computeStays || (networkStays && !node.service && keys.length === 0)
      ? [
          "no label of its own selects the node's agents; drain it, delete its Node, and run this command again",
        ]
      : [];
  if (node.service)
    blockers.push(...node.staleMigrations.map(describeStale), ...node.softDeleted.map(describeSoftDeleted));
  const network = networkStays ? { warnings: [staysNetworkNode] } : gatewayPlan(node);
  return join(instancePlan(node, openstack), network, volumePlan(node), aggregatePlan(node), {
    steps,
    blockers,
    warnings: siteDaemonSets.map(
      (name) => `DaemonSet ${name} also needs these labels, so Kubernetes deletes its pod from the node`,
    ),
  });
};

const describeStale = ({ id, instance, status }: Host["staleMigrations"][number]): string =>
  `migration ${id} of instance ${instance} is still "${status}" in Nova; see docs/operate/node-maintenance.md#remove-a-node`;

const describeSoftDeleted = (id: string): string =>
  `instance ${id} (SOFT_DELETED): restore it, or delete it with --force`;

const staysNetworkNode =
  "the node keeps its gateways and Neutron agents, because the labels that select it must stay; " +
  "before you power it off, drain it, delete its Node, and run this command again";

function gatewayPlan({ name, gatewayPorts, hasOtherGateway }: NodeState): Partial<Plan> {
  if (!gatewayPorts) return {};
  const details = gatewayPorts.map((port) => `gateway port ${port}`);
  return {
    steps: [{ title: "Move the routers' gateways to other nodes", details, run: () => moveGateways(name) }],
    blockers: hasOtherGateway ? [] : details.map((port) => `${port}: no other gateway node is up`),
  };
}

const volumePlan = ({ lvmBackends }: NodeState): Partial<Plan> => ({
  warnings: lvmBackends.map(
    (backend) =>
      `the volumes of Cinder's LVM backend ${backend} stay on this node, and their instances get I/O errors while it is down; ` +
      "see docs/operate/node-maintenance.md#lvm-backends",
  ),
});

/** Nova takes a deleted service's host out of its aggregates. Blazar would still offer it, and could not delete it. */
function aggregatePlan({ name, aggregates }: NodeState): Partial<Plan> {
  const blazar = `Blazar manages the node; drain it, delete its leases, and run \`openstack reservation host delete ${name}\``;
  return {
    blockers: aggregates.some(({ isBlazars }) => isBlazars) ? [blazar] : [],
    warnings: aggregates
      .filter(({ isBlazars }) => !isBlazars)
      .map(
        (one) =>
          `the node leaves the aggregate ${JSON.stringify(one.name)}, and does not rejoin it if you add it again`,
      ),
  };
}

function podPlan(node: NodeState, openstack: OpenStack): Partial<Plan> {
  const details = node.outdatedPods.map(({ metadata }) => metadata.name);
  const run = async (): Promise<void> => {
    // A build that was scheduled before the drain shows on the node only once it has begun.
    requireEmpty(node, await openstack());
    for (const pod of node.outdatedPods) await replacePod(pod);
  };
  return details.length > 0 ? { steps: [{ title: "Replace the outdated pods", details, run }] } : {};
}

async function verify({ name }: NodeState, openstack: OpenStack): Promise<Host> {
  await waitUntilReady(name);
  return openstack("verify");
}

async function requireDrained(node: NodeState, openstack: OpenStack): Promise<void> {
  const host = await (node.isReady ? verify(node, openstack) : openstack());
  // An undrain does not wait for the lock.
  if (host.service?.isEnabled)
    throw new UserError(`${node.name} was enabled again during the drain`, {
      remedy: "find out who needs the node, and then run the command again",
    });
  requireEmpty(node, host);
}
