import { type Kubectl, list } from "../../../lib/kube/client";
import { firstOf, serviceOf } from "../../../lib/kube/objects";
import type { Spec } from "../../../settings/footprints";
import { services } from "../../../settings/services";
import { rootSql } from "../../live/sql";
import type { ServiceDefinition } from "../../service/definition";
import { defineCheck, type Finding } from "../../live/check";

export const heartbeats = defineCheck({
  id: "heartbeats",
  ensures: "Every enabled OpenStack service and agent is up",
  needs: ["workloads", "kubectl"],
  async run({ workloads, kubectl }) {
    const running = services.filter(
      ({ name, heartbeats }) => heartbeats && workloads.some((workload) => serviceOf(workload) === name),
    );
    return (await Promise.all(running.map((service) => downServices(service, kubectl)))).flat();
  },
});

async function downServices(
  { name, heartbeats }: ServiceDefinition<Spec>,
  kubectl: Kubectl,
): Promise<Finding[]> {
  const selector = `--selector=app.kubernetes.io/name=${name}`;
  const configMaps = await list(kubectl, "configmaps", selector);
  const options = configMaps.map(({ data }) => data?.[`${name}.conf`]).join("\n");
  const [, downTime] = /^service_down_time = (\d+)$/m.exec(options) ?? [];
  const rows = (await rootSql(kubectl, heartbeats!.query(Number(downTime)), { timeout: 20 }))
    .split("\n")
    .map((line) => line.split("\t"));
  const down = rows.filter(([, , status, isUp]) => status === "enabled" && isUp === "0");
  const hostsOf = (binary: string): string =>
    firstOf(down.filter((row) => row[1] === binary).map(([host]) => host!));
  return [...new Set(down.map(([, binary]) => binary!))].map((binary) => ({
    what: `${binary} is down on ${hostsOf(binary)}`,
    remedy: `read the logs of its pods, and of MariaDB and RabbitMQ. If it is meant to stay down, disable it with \`${heartbeats!.disable} HOST ${binary}\``,
    blocks: "every update",
  }));
}
