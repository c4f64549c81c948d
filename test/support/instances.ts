import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import type { TestContext } from "node:test";
import { state } from "../../lib/paths";
import { run } from "../../lib/run";
import type { Api } from "./api";
import { eventually } from "./cloud";

/* Instances and volumes on the network `external`, through the APIs: the OpenStack client costs seconds of CPU per call. */

const key = join(state, "guest-key");

export interface Instance {
  id: string;
  address: string;
  host: string;
}

/** Waits for the status of a resource, and returns it. */
export async function untilStatus(api: Api, type: string, path: string, status: string): Promise<any> {
  const found = await eventually(`${path} is ${status}`, 290, async () => {
    const body = await api(type, `GET ${path}`);
    const resource = body.status ? body : Object.values(body)[0];
    const isSettled = resource.status === status && !resource["OS-EXT-STS:task_state"];
    return (isSettled || /^error/i.test(resource.status)) && resource;
  });
  assert.equal(found.status, status, JSON.stringify(found.fault ?? found));
  return found;
}

export async function untilActive(api: Api, id: string): Promise<Instance> {
  const server = await untilStatus(api, "compute", `/servers/${id}`, "ACTIVE");
  return {
    id,
    address: server.addresses.external[0].addr,
    host: server["OS-EXT-SRV-ATTR:host"],
  };
}

export const imageNamed = async (api: Api, name: string) =>
  (await api("image", `GET /v2/images?name=${encodeURIComponent(name)}`)).images[0];

export const flavorNamed = async (api: Api, name: string) =>
  (await api("compute", "GET /flavors/detail")).flavors.find((flavor: any) => flavor.name === name);

async function allowLogins(api: Api): Promise<void> {
  if (existsSync(key)) return;
  await run("ssh-keygen", ["-q", "-t", "ed25519", "-N", "", "-f", key]);
  const keypair = { name: "guest", public_key: readFileSync(`${key}.pub`, "utf8") };
  await api("compute", "POST /os-keypairs", { keypair });
  const created = await api("network", "POST /v2.0/security-groups", { security_group: { name: "guest" } });
  const rule = { security_group_id: created.security_group.id, direction: "ingress" };
  await api("network", "POST /v2.0/security-group-rules", { security_group_rule: rule });
}

export async function boot(api: Api, fields: object, flavor = "small"): Promise<Instance> {
  await allowLogins(api);
  const { networks } = await api("network", "GET /v2.0/networks?name=external");
  const server = {
    name: "guest",
    flavorRef: (await flavorNamed(api, flavor)).id,
    networks: [{ uuid: networks[0].id }],
    key_name: "guest",
    security_groups: [{ name: "guest" }],
    ...fields,
  };
  return untilActive(api, (await api("compute", "POST /servers", { server })).server.id);
}

export async function deleteInstance(api: Api, { id }: Instance): Promise<void> {
  await api("compute", `DELETE /servers/${id}`);
  await eventually(`${id} is deleted`, 120, async () =>
    (await api("compute", "GET /servers")).servers.every((server: any) => server.id !== id),
  );
}

/** Repeats a command in the instance until it succeeds, and returns its output. */
export async function ssh({ address }: Instance, command: string): Promise<string> {
  const options = [
    "StrictHostKeyChecking=no",
    "UserKnownHostsFile=/dev/null",
    "ConnectTimeout=20",
    "LogLevel=error",
  ];
  const args = ["-i", key, ...options.flatMap((option) => ["-o", option]), `root@${address}`, command];
  const [output] = await eventually(command, 290, async () => [await run("ssh", args, { timeout: 90 })]);
  return output!.trim();
}

/** Pings five times a second. The result stops that, and returns how many packets were lost. */
export function startPing(context: TestContext, address: string): () => Promise<number> {
  const ping = spawn("ping", ["-i", "0.2", address]);
  context.after(() => ping.kill());
  const output = text(ping.stdout);
  return async () => {
    ping.kill("SIGINT");
    const [summary, sent, received] = /(\d+) packets transmitted, (\d+) received.*/.exec(await output)!;
    context.diagnostic(`${address}: ${summary}`);
    return Number(sent) - Number(received);
  };
}

export async function createVolume(api: Api, fields: object = {}): Promise<string> {
  const { volume } = await api("block-storage", "POST /volumes", { volume: { size: 1, ...fields } });
  await untilStatus(api, "block-storage", `/volumes/${volume.id}`, "available");
  return volume.id;
}

export async function attach(api: Api, { id }: Instance, volumeId: string): Promise<void> {
  await api("compute", `POST /servers/${id}/os-volume_attachments`, { volumeAttachment: { volumeId } });
  await untilStatus(api, "block-storage", `/volumes/${volumeId}`, "in-use");
}

/** Backs a volume up, and returns the new volume that the backup was restored to. */
export async function backUpAndRestore(api: Api, volume: string, fields: object = {}): Promise<string> {
  const { backup } = await api("block-storage", "POST /backups", {
    backup: { volume_id: volume, force: true },
  });
  await untilStatus(api, "block-storage", `/backups/${backup.id}`, "available");
  const restored = await createVolume(api, fields);
  await api("block-storage", `POST /backups/${backup.id}/restore`, { restore: { volume_id: restored } });
  await untilStatus(api, "block-storage", `/volumes/${restored}`, "available");
  return restored;
}

/** The checksum of a disk's first 4 MiB, read past the guest's cache. */
export const checksum = (instance: Instance, disk: string) =>
  ssh(instance, `test -b ${disk} && echo 3 >/proc/sys/vm/drop_caches && head -c 4194304 ${disk} | sha256sum`);

/** Writes random data there, and returns its checksum. */
export async function fill(instance: Instance, disk: string): Promise<string> {
  await ssh(instance, `test -b ${disk} && dd if=/dev/urandom of=${disk} bs=1M count=4 conv=fsync`);
  return checksum(instance, disk);
}
