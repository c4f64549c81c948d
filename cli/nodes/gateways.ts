import type { KubeObject } from "../../components/chart/object";
import { isGatewayPod, openvswitchFolder } from "../../components/openstack/ovn/access";
import { UserError } from "../../lib/error";
import { kubectl, list } from "../../lib/kube/client";
import { isReady } from "../../lib/kube/objects";
import { agentPods, waitFor } from "./kubernetes";

/** A key of Open vSwitch's external IDs, which ovn-chassis.sh reads. */
const mark = "genestack-drained";

/** Whether the stack makes the node a gateway chassis, drained or not. */
export function isGateway(pods: Record<string, KubeObject>): boolean {
  const controller = pods["ovn-gateway"] ?? pods["ovn-controller"];
  return controller !== undefined && isGatewayPod(controller.spec);
}

/** One column of the matching rows of OVN's southbound database. */
async function find(column: string, table: string, ...alternatives: string[][]): Promise<string[]> {
  const pods = await list(
    kubectl,
    "pods",
    "--selector=app.kubernetes.io/name=ovn,app.kubernetes.io/component=sb",
  );
  const pod = pods.find(isReady)?.metadata.name;
  if (!pod)
    throw new UserError("no pod of OVN's southbound database is ready", {
      remedy: "kubectl describe pods -n openstack ovn-sb",
    });
  const sbctl = ["ovn-sbctl", "--no-leader-only", "--db=unix:/run/ovn/db.sock", "--bare"];
  const queries = alternatives.flatMap((conditions) => [
    "--",
    `--columns=${column}`,
    "find",
    table,
    ...conditions,
  ]);
  return (await exec(pod, [...sbctl, ...queries])).match(/\S+/g) ?? [];
}

/** The routers' gateway ports, and the external ports of bare metal and SR-IOV. */
const portTypes = ["chassisredirect", "l3gateway", "external"];

const portsOn = (chassis: string): Promise<string[]> =>
  find("logical_port", "Port_Binding", ...portTypes.map((type) => [`chassis=${chassis}`, `type=${type}`]));

export async function gatewayPorts(node: string): Promise<string[]> {
  const [chassis] = await find("_uuid", "Chassis", [`name="${node}"`]);
  return chassis ? portsOn(chassis) : [];
}

/** Neutron reschedules the ports of a chassis that no longer offers to be a gateway. If no other takes them, it offers again. */
export async function moveGateways(node: string): Promise<void> {
  const ports = new Set(await gatewayPorts(node));
  await changeExternalIds(node, `${mark}=true`, "ovn-cms-options");
  const pending = async (): Promise<string[]> => [
    ...(await gatewayPorts(node)),
    ...(await portsOn("[]")).filter((port) => ports.has(port)),
  ];
  try {
    await waitFor("other nodes to take the gateway ports", pending, 3);
  } catch (error) {
    await restoreGateway(node);
    throw error;
  }
}

export const restoreGateway = (node: string): Promise<void> =>
  changeExternalIds(node, "ovn-cms-options=enable-chassis-as-gw", mark);

async function changeExternalIds(node: string, added: string, removed: string): Promise<void> {
  const pod = (await agentPods(node))["ovn-ovsdb"];
  if (!pod)
    throw new UserError(`${node} has no ovn-ovsdb pod`, {
      remedy: "kubectl describe daemonset -n openstack ovn-ovsdb",
    });
  const set = ["set", "Open_vSwitch", ".", `external-ids:${added}`];
  const remove = ["remove", "Open_vSwitch", ".", "external-ids", removed];
  await exec(pod.metadata.name, [
    "ovs-vsctl",
    "--no-wait",
    `--db=unix:${openvswitchFolder}/db.sock`,
    ...set,
    "--",
    ...remove,
  ]);
}

const exec = (pod: string, command: string[]): Promise<string> => kubectl(["exec", pod, "--", ...command]);
