// @needs cloud
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { findCronJob, JobFailed, podOf, runJob } from "../../cli/jobs";
import { type Api, apiAs } from "../support/api";
import { eventually, kubectl, kubectlJson, namespace } from "../support/cloud";
import { nbctl, sbctl } from "../support/ovn";

const cronJob = "neutron-ovn-repair";
const pod = "ovn-nb-0";

let api: Api;
let network: string;
let subnet: string;
let router: string;
let original: string[];

const create = async (kind: string, fields: object): Promise<string> =>
  (await api("network", `POST /v2.0/${kind}s`, { [kind]: { name: "ovn-loss", ...fields } }))[kind].id;

const setSuspended = (suspend: boolean) =>
  kubectl("patch", "cronjob", "-n", namespace, cronJob, "--patch", JSON.stringify({ spec: { suspend } }));

/** What identifies the switches, routers, ports and ACLs. Their UUIDs change in a repair. */
async function contents(): Promise<string[]> {
  const tables = ["Logical_Switch", "Logical_Switch_Port", "Logical_Router", "Logical_Router_Port"];
  const names = tables.flatMap((table) => ["--", "--columns=name", "list", table]);
  const lines = await nbctl("--bare", ...names, "--", "--columns=match", "list", "ACL");
  return lines.split("\n").filter(Boolean).sort();
}

/** With `fails`, Neutron's sync fails if the Job starts it. */
async function repair({ fails = false } = {}): Promise<void> {
  const template = await findCronJob(cronJob);
  const [{ command }] = podOf(template).containers;
  if (fails) command[command.findIndex((word) => word.endsWith("sync-util"))] = "false";
  await runJob(template, podOf(template));
}

async function loseVolume(): Promise<void> {
  await kubectl("delete", "-n", namespace, `pvc/data-${pod}`, `pod/${pod}`);
  await eventually("OVN has a new database", 300, async () => !(await nbctl("ls-list")).includes(network));
}

before(async () => {
  await setSuspended(true);
  await eventually("no scheduled repair is running", 300, async () => {
    const { status } = await kubectlJson("get", "cronjob", "-n", namespace, cronJob);
    return !status.active;
  });
  api = await apiAs();
  network = await create("network", {});
  subnet = await create("subnet", { network_id: network, ip_version: 4, cidr: "192.0.2.0/24" });
  router = await create("router", {});
  await api("network", `PUT /v2.0/routers/${router}/add_router_interface`, { subnet_id: subnet });
  original = await contents();
  assert.ok(original.includes(`neutron-${router}`));
});

after(async () => {
  await setSuspended(false);
  await api("network", `PUT /v2.0/routers/${router}/remove_router_interface`, { subnet_id: subnet });
  await api("network", `DELETE /v2.0/routers/${router}`);
  await api("network", `DELETE /v2.0/networks/${network}`);
});

test("A repair that was interrupted after the networks is completed, once", async () => {
  await nbctl("lr-del", `neutron-${router}`);
  // Renaming the switch, and back, stands for its loss and for the sync's first step.
  await nbctl("set", "Logical_Switch", `neutron-${network}`, "name=lost");
  await assert.rejects(repair({ fails: true }), JobFailed);
  await nbctl("set", "Logical_Switch", "lost", `name=neutron-${network}`);

  await repair();

  assert.deepEqual(await contents(), original);
  await assert.doesNotReject(repair({ fails: true }));
});

test("Traffic is denied by default before the sync creates any port", async () => {
  await loseVolume();

  await assert.rejects(repair({ fails: true }), JobFailed);

  assert.equal((await nbctl("acl-list", "neutron_pg_drop")).match(/\) drop$/gm)?.length, 2);
  await repair();
  assert.deepEqual(await contents(), original);
});

test("Two repairs at the same time succeed, and create each row once", async () => {
  await loseVolume();

  await Promise.all([repair(), repair()]);

  assert.deepEqual(await contents(), original);
  assert.doesNotMatch(await nbctl("get", "NB_Global", ".", "external_ids"), /sync-lock/);
});

test("The northbound database is rebuilt after the loss of its volume, and Neutron uses it", async () => {
  await loseVolume();

  await repair();

  assert.deepEqual(await contents(), original);
  const port = await create("port", { network_id: network });
  const withPort = await contents();
  await api("network", `DELETE /v2.0/ports/${port}`);
  assert.ok(withPort.includes(port));
});

test("The southbound database is rebuilt after the loss of its volume, and the agents register again", async () => {
  await kubectl("delete", "-n", namespace, "pvc/data-ovn-sb-0", "pod/ovn-sb-0");

  await eventually("the metadata agent has registered", 300, async () =>
    (await sbctl("list", "Chassis_Private")).includes("neutron:ovn-metadata-id"),
  );
  await nbctl("--timeout=50", "--wait=hv", "sync");
  assert.ok((await sbctl("list", "Datapath_Binding")).includes(network));
  await eventually("Neutron lists both agents as alive", 180, async () => {
    const { agents } = await api("network", "GET /v2.0/agents");
    return agents.length === 2 && agents.every(({ alive }: any) => alive);
  });
});
