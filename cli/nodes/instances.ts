import { UserError } from "../../lib/error";
import type { NodeState } from "./inspect";
import type { Host, Instance, OpenStack } from "./openstack";
import type { Plan } from "./plan";

const downSection = "docs/operate/node-maintenance.md#a-node-that-is-down";

/** Users choose the names, so they are quoted and their control characters escaped. */
const describe = ({ id, name, status, step, blocker }: Instance): string =>
  `instance ${id} ${JSON.stringify(name)} (${status}): ${blocker ?? step}`;

export function instancePlan(node: NodeState, openstack: OpenStack): Partial<Plan> {
  if (!node.service && node.instances.length === 0) return {};
  const instances = node.instances.map((instance) => ({ ...instance, blocker: blockerOf(instance, node) }));
  const step = {
    title: "Disable nova-compute, and migrate the instances",
    details: instances.filter((instance) => !instance.blocker).map(describe),
    run: async () => requireEmpty(node, await openstack("disable", "migrate")),
  };
  return { steps: [step], blockers: instances.filter((instance) => instance.blocker).map(describe) };
}

function blockerOf(instance: Instance, { service, hasOtherHypervisor }: Host): string | undefined {
  // An evacuation would start a second copy on the same disks.
  if (instance.hasMoved) return instance.blocker;
  if (!service?.isUp) return `the node's nova-compute is down; bring it back, or ${withoutNode(instance)}`;
  return hasOtherHypervisor ? instance.blocker : "no other compute node is up and enabled";
}

function withoutNode({ isOnNode, isBound, status }: Instance): string {
  if (!isOnNode) return `give up the instance's migration; see ${downSection}`;
  if (isBound) return `delete the instance's affinity group first; see ${downSection}`;
  // Nova evacuates no others.
  return ["ACTIVE", "SHUTOFF", "ERROR"].includes(status)
    ? "power the node off and evacuate the instance"
    : "power the node off, set the instance's state to error, and evacuate it";
}

/** An interrupted drain can leave a cold migration unconfirmed. Until it is confirmed, its owner cannot start the instance. */
export function confirmationPlan({ instances }: Host, openstack: OpenStack): Partial<Plan> {
  const unconfirmed = instances.filter(({ step }) => step === "confirm");
  if (unconfirmed.length === 0) return {};
  const run = async (): Promise<void> => {
    const failed = (await openstack("confirm")).instances.filter(
      ({ id, blocker }) => blocker && unconfirmed.some((one) => one.id === id),
    );
    if (failed.length > 0)
      throw new UserError(["these migrations are not confirmed:", ...failed.map(describe)].join("\n  "), {
        remedy: "resolve these, and run the command again",
      });
  };
  return {
    steps: [{ title: "Confirm the drain's cold migrations", details: unconfirmed.map(describe), run }],
  };
}

export function requireEmpty({ name }: NodeState, { instances }: Host): void {
  if (instances.length === 0) return;
  throw new UserError(
    [`${name} is not drained, and stays disabled:`, ...instances.map(describe)].join("\n  "),
    {
      remedy: `resolve these and run the command again, or run \`genestack node undrain ${name}\``,
    },
  );
}
