import { rmSync, statfsSync } from "node:fs";
import { join } from "node:path";
import { run } from "../../lib/run";
import { volumesOf } from "../../local/node/disk";
import { clusterNodes } from "../../local/node/node";
import type { Api } from "./api";
import { kubectl, kubectlJson, namespace, sql } from "./cloud";
import { untilStatus } from "./instances";

/* The faults of test/drills/8-cloud-alerts.test.ts. Each returns what undoes it. */

type Fault = (api: Api) => Promise<() => unknown>;

const inCloud = (...args: string[]) => kubectl("-n", namespace, ...args);
const patch = (object: string, spec: object) =>
  inCloud("patch", object, "--type=merge", "-p", JSON.stringify({ spec }));

async function firstPod(name: string, component: string): Promise<string> {
  const selector = `app.kubernetes.io/name=${name},app.kubernetes.io/component=${component}`;
  return (await kubectlJson("get", "pods", "-n", namespace, "-l", selector)).items[0].metadata.name;
}

/** A volume for which the scheduler finds no backend. */
async function failedVolume(api: Api, name: string) {
  const { volume_type } = await api("block-storage", "POST /types", {
    volume_type: { name, extra_specs: { volume_backend_name: "missing" } },
  });
  const { volume } = await api("block-storage", "POST /volumes", {
    volume: { size: 1, volume_type: volume_type.id },
  });
  await untilStatus(api, "block-storage", `/volumes/${volume.id}`, "error");
  const remove = async () => {
    await api("block-storage", `POST /volumes/${volume.id}/action`, { "os-force_delete": {} });
    await api("block-storage", `DELETE /types/${volume_type.id}`);
  };
  return { id: volume.id, remove };
}

export const cloudFaults: Record<string, Fault> = {
  // The process hangs, and its pod stays ready.
  async ServiceDown() {
    const pod = await firstPod("nova", "compute");
    const signal = (name: string) => {
      // A wrapper runs nova-compute, so the process is named "python". The brackets keep this shell from matching.
      const command = `pkill -${name} --ns $$ --nslist mnt --full '/bin/nova-[c]ompute '`;
      return inCloud("exec", pod, "-c", "compute", "--", "sh", "-c", command);
    };
    await signal("STOP");
    return () => signal("CONT");
  },

  async NetworkAgentDown() {
    const control = [
      "exec",
      await firstPod("ovn", "controller"),
      "--",
      "ovs-appctl",
      "-t",
      "/run/ovn/controller.ctl",
    ];
    await inCloud(...control, "debug/pause");
    return () => inCloud(...control, "debug/resume");
  },

  async CapacityLow(api) {
    const uuid = "00000000-0000-4000-8000-000000000001";
    await api("placement", "POST /resource_providers", { uuid, name: "full" });
    await api("placement", `POST /resource_providers/${uuid}/inventories`, {
      resource_class: "PCPU",
      total: 10,
    });
    await api("placement", `PUT /allocations/${uuid}`, {
      allocations: [{ resource_provider: { uuid }, resources: { PCPU: 9 } }],
    });
    return async () => {
      await api("placement", `DELETE /allocations/${uuid}`);
      await api("placement", `DELETE /resource_providers/${uuid}`);
    };
  },

  // The metadata port takes the only address.
  async NetworkAddressesLow(api) {
    const { network } = await api("network", "POST /v2.0/networks", {
      network: { name: 'full "é"', shared: true },
    });
    const allocation_pools = [{ start: "192.0.2.9", end: "192.0.2.9" }];
    await api("network", "POST /v2.0/subnets", {
      subnet: { network_id: network.id, ip_version: 4, cidr: "192.0.2.0/24", allocation_pools },
    });
    return () => api("network", `DELETE /v2.0/networks/${network.id}`);
  },

  ResourcesInError: async (api) => (await failedVolume(api, "failed")).remove,

  async ResourcesStuck(api) {
    const { id, remove } = await failedVolume(api, "stuck");
    await sql(
      `UPDATE cinder.volumes SET status = 'creating', updated_at = UTC_TIMESTAMP() - INTERVAL 1 HOUR WHERE id = '${id}'`,
    );
    return remove;
  },

  async VolumeFillingUp() {
    const disk = volumesOf(clusterNodes().at(-1)!);
    const { blocks, bfree, bavail, bsize } = statfsSync(disk);
    // As for df, reserved blocks do not count.
    const usable = blocks - bfree + bavail;
    await run("fallocate", [`--length=${Math.floor(bavail - 0.12 * usable) * bsize}`, join(disk, "filler")]);
    return () => rmSync(join(disk, "filler"));
  },

  async CertificateExpiring() {
    // cert-manager does not reissue for a duration that was unset.
    await patch("certificate/gateway-certificate", { duration: "240h", commonName: "short-lived" });
    return () => patch("certificate/gateway-certificate", { duration: null, commonName: null });
  },

  async DaemonSetWithoutPods() {
    const select = (missing: string | null) =>
      patch("daemonset/cache-proxy", { template: { spec: { nodeSelector: { missing } } } });
    await select("label");
    return () => select(null);
  },

  async PublicEndpointDown() {
    // Only the probe's path: the other faults need Keystone.
    const route = (...operations: object[]) =>
      inCloud("patch", "httproute/keystone-api", "--type=json", "-p", JSON.stringify(operations));
    await route({
      op: "add",
      path: "/spec/rules/0",
      value: { matches: [{ path: { type: "Exact", value: "/" } }] },
    });
    return () => route({ op: "remove", path: "/spec/rules/0" });
  },
};
