import { type UsedPool, usedPools } from "../../components/ceph/pools";
import { UserError } from "../../lib/error";
import { step } from "../../lib/progress";
import { specOf } from "../../settings/footprints";
import type { Settings } from "../../settings/schema";
import { network } from "../node/node";
import { pidOf } from "../node/process";
import { apply } from "../node/services";
import { runInCeph, startDaemons } from "./daemons";
import { cephRoot } from "./root";

/** A stack asks for the local Ceph by naming this machine as a monitor. */
export const usesLocalCeph = ({ ceph: { monitors = [] } }: Settings): boolean =>
  monitors.some((monitor) => monitor.split(":").includes(network.machine));

/** Starts Ceph, and does what docs/configure/ceph.md asks of its administrator: pools, users and Secrets. */
export async function startCeph(settings: Settings): Promise<void> {
  await cephRoot();
  await step("start Ceph", async () => {
    await startDaemons();
    const pools = usedPools(specOf(settings));
    const existing = (await runInCeph("rados", "lspools")).split("\n");
    for (const name of new Set(pools.map(({ pool }) => pool)))
      if (!existing.includes(name)) await createPool(name);
    const secrets = [];
    for (const [name, user] of new Map(pools.map(({ secret, user }) => [secret, user]))) {
      const data = { keyring: btoa(await authorize(user, pools)) };
      secrets.push({ apiVersion: "v1", kind: "Secret", metadata: { name, namespace: "openstack" }, data });
    }
    await apply([{ apiVersion: "v1", kind: "Namespace", metadata: { name: "openstack" } }, ...secrets]);
  });
}

/** `genestack local ceph`. */
export async function cephCommand(command: string[]): Promise<number> {
  if (!pidOf("ceph-mon"))
    throw new UserError("the local Ceph is not running", {
      remedy: "see docs/develop/local-cluster.md#ceph",
    });
  process.stdout.write(await runInCeph(...command));
  return 0;
}

async function createPool(name: string): Promise<void> {
  await runInCeph("ceph", "osd", "pool", "create", name);
  await runInCeph("rbd", "pool", "init", name);
}

/** Returns the user's keyring. */
async function authorize(user: string, pools: UsedPool[]): Promise<string> {
  const own = pools.filter((pool) => pool.user === user);
  const clones = own.some(({ use }) => use === "volumes" || use === "instances");
  const write = own.map(({ pool }) => `profile rbd pool=${pool}`);
  const read = pools.flatMap(({ use, pool }) =>
    clones && use === "images" ? `profile rbd-read-only pool=${pool}` : [],
  );
  const keyring = await runInCeph("ceph", "auth", "get-or-create", `client.${user}`);
  const capabilities = ["mon", "profile rbd", "osd", [...write, ...read].join(), "mgr", write.join()];
  await runInCeph("ceph", "auth", "caps", `client.${user}`, ...capabilities);
  return keyring;
}
