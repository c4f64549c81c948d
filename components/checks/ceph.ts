import type { Kubectl } from "../../lib/kube/client";
import { type Spec, specOf } from "../../settings/footprints";
import type { Settings } from "../../settings/schema";
import { type UsedPool, usedPools } from "../ceph/pools";
import { defineCheck, type Finding } from "../live/check";

/** Checks the Secrets of `genestack:ceph`. CephCheck tests them against Ceph. */
export async function keyringFindings(settings: Settings, kubectl: Kubectl): Promise<Finding[]> {
  const distinct = new Map(usedPools(specOf(settings)).map((pool) => [`${pool.secret}/${pool.user}`, pool]));
  return (await Promise.all([...distinct.values()].map((pool) => checkKeyring(pool, kubectl)))).flat();
}

async function checkKeyring({ secret, user }: UsedPool, kubectl: Kubectl): Promise<Finding[]> {
  const flags = ["--ignore-not-found", "--output=jsonpath={.data.keyring}"];
  const keyring = Buffer.from(await kubectl(["get", "secret", secret, ...flags]), "base64").toString();
  const users = [...keyring.matchAll(/^\s*\[(.*)\]/gm)].map(([, name]) => name);
  // libvirt gets the first key in the file.
  if (users.join() === `client.${user}` && /^\s*key\s*=\s*\S/m.test(keyring)) return [];
  return [
    {
      what: keyring
        ? `the Secret ${secret} must hold the keyring of client.${user}, and of no other user`
        : `the Secret ${secret} with the key keyring is missing`,
      remedy: `ceph auth get client.${user} | kubectl create secret generic ${secret} -n openstack --from-file=keyring=/dev/stdin`,
      blocks: "every update",
    },
  ];
}

export const cephKeyrings = defineCheck({
  id: "ceph-keyrings",
  ensures: "Each Ceph keyring's Secret holds the right user",
  needs: ["kubectl"],
  run: ({ kubectl }, { settings }: Spec) => keyringFindings(settings, kubectl),
});
