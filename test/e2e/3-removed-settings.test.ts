import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";
import { run } from "../../lib/run";
import { footprints } from "../../settings/footprints";
import { type Api, apiAs } from "../support/api";
import { eventually, sql, up } from "../support/cloud";
import { blocksOf, follow } from "../support/manual";
import { configure, genestack, inProject, skipCheckpoints } from "../support/operator";
import { nbctl, vsctl } from "../support/ovn";
import { copyStackFiles } from "../support/stack-copy";

/* One update makes the tutorial's change and several others, and the tutorial's rollback removes them all. */

skipCheckpoints();

const others = {
  nova: { config: { "nova.conf": { DEFAULT: { ram_allocation_ratio: 2 } } } },
  cinder: { config: { "cinder.conf": { DEFAULT: { quota_volumes: 23 } } } },
  neutron: {
    config: { "ml2_conf.ini": { ovn: { dns_servers: ["192.0.2.53"] } } },
    providerNetworks: { ...footprints.aio.network.providerNetworks, spare: { bridge: "br-spare" } },
  },
};

/** The tutorial's only command that starts with these words. */
function tutorial(start: string): string {
  const found = blocksOf("docs/start/tutorial.md")
    .filter(({ language }) => language === "sh")
    .flatMap(({ code }) => code.split("\n"))
    .filter((line) => line.startsWith(start));
  assert.equal(found.length, 1, `commands of the tutorial that start with "${start}"`);
  return found[0]!;
}

let api: Api;
let inventoriesPath: string;
let subnet: { id: string; network_id: string };
let isChanged = false;

async function setRatios(ratios: Record<string, number>): Promise<void> {
  const current = await api("placement", `GET ${inventoriesPath}`);
  for (const [name, ratio] of Object.entries(ratios)) current.inventories[name].allocation_ratio = ratio;
  await api("placement", `PUT ${inventoriesPath}`, current);
}

/** Each setting, read where it takes effect, with its value after the update and after the rollback. */
const effects: { what: string; read: () => Promise<unknown>; set: unknown; removed: unknown }[] = [
  { what: "the CPU ratio in Placement", read: () => ratioOf("VCPU"), set: 8, removed: 4 },
  {
    what: "the CPU ratio in Nova's database",
    read: async () =>
      Number(await sql("SELECT cpu_allocation_ratio FROM nova.compute_nodes WHERE deleted = 0")),
    set: 8,
    removed: 4,
  },
  {
    what: "a memory ratio from the API, with an option",
    read: () => ratioOf("MEMORY_MB"),
    set: 2,
    removed: 1.25,
  },
  { what: "a disk ratio from the API, without one", read: () => ratioOf("DISK_GB"), set: 1.5, removed: 1.5 },
  {
    what: "Cinder's default quota",
    read: async () =>
      (await api("block-storage", "GET /os-quota-class-sets/default")).quota_class_set.volumes,
    set: 23,
    removed: 10,
  },
  {
    what: "an existing subnet's DNS servers in OVN",
    read: dnsServers,
    set: "192.0.2.53",
    removed: "9.9.9.9, 1.1.1.1",
  },
  {
    what: "the provider bridges in Open vSwitch",
    read: async () => (await vsctl("list-br")).match(/^br-(ex|spare)$/gm)?.join(),
    set: "br-ex,br-spare",
    removed: "br-ex",
  },
];

async function ratioOf(resourceClass: string): Promise<number> {
  return (await api("placement", `GET ${inventoriesPath}`)).inventories[resourceClass].allocation_ratio;
}

async function dnsServers(): Promise<string | undefined> {
  const condition = `external_ids:subnet_id="${subnet.id}"`;
  const options = await nbctl("--bare", "--columns=options", "find", "DHCP_Options", condition);
  return /dns_server="?\{(.*?)\}/.exec(options)?.[1];
}

/** Daemons apply some settings a moment after they are ready. */
function expectEffects(state: "set" | "removed"): void {
  for (const { what, read, [state]: expected } of effects)
    test(what, async () => {
      await eventually(what, 120, async () => {
        assert.deepEqual(await read(), expected);
        return true;
      });
    });
}

/** The number of an update with the cloud's own settings. A rollback only accepts one of the checkout's commit. */
async function currentUpdate(): Promise<number> {
  const newest = async () => JSON.parse(await genestack("history", "--stack=aio", "--json", "--last=1"))[0];
  const head = (await run("git", ["rev-parse", "HEAD"], inProject)).trim();
  const { number, kind, result, commit } = await newest();
  if (kind === "update" && result === "succeeded" && commit === head) return number;
  await up();
  return (await newest()).number;
}

describe("Removing a setting undoes its effect", () => {
  let earlier: number;

  before(async () => {
    earlier = await currentUpdate();
    api = await apiAs();
    const [provider] = (await api("placement", "GET /resource_providers")).resource_providers;
    inventoriesPath = `/resource_providers/${provider.uuid}/inventories`;
    await setRatios({ MEMORY_MB: 1.25, DISK_GB: 1.5 });
    const { network } = await api("network", "POST /v2.0/networks", {
      network: { name: "removed-settings" },
    });
    const fields = { network_id: network.id, ip_version: 4, cidr: "10.122.0.0/24" };
    ({ subnet } = await api("network", "POST /v2.0/subnets", { subnet: fields }));
  });

  after(async () => {
    if (isChanged) {
      copyStackFiles();
      await up();
    }
    await setRatios({ MEMORY_MB: 1, DISK_GB: 1 });
    await api("network", `DELETE /v2.0/networks/${subnet.network_id}`);
  });

  describe("After the update", () => {
    before(async () => {
      configure(others);
      isChanged = true;
      await follow(tutorial("pulumi config set"), tutorial("pulumi up"));
    });
    expectEffects("set");
  });

  describe("After the rollback", () => {
    before(async () => {
      await follow(tutorial("genestack rollback").replace(/ \d+\b/, ` ${earlier}`));
      isChanged = false;
    });
    expectEffects("removed");
  });
});
