import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { ovnIdentity, ovnPorts } from "../../components/openstack/ovn/access";
import { attempt } from "../../lib/run";
import { apiAs } from "../support/api";
import { eventually, kubectlJson, namespace, secret, up } from "../support/cloud";
import { allPodsAreReady } from "../support/ha/cluster";
import { blockWith, follow } from "../support/manual";
import { skipCheckpoints } from "../support/operator";
import { nbctl, sbctl } from "../support/ovn";

/* The rotation of OVN's shared key, with the commands of docs/operate/credentials.md. */

skipCheckpoints();

interface Replica {
  pod: string;
  port: number;
}

const currentKey = async () => (await secret(ovnIdentity.secret))["identity.pem"]!;

async function replicas(): Promise<Replica[]> {
  const selector = "--selector=app.kubernetes.io/name=ovn,app.kubernetes.io/component in (nb,sb)";
  const { items } = await kubectlJson("get", "pods", "-n", namespace, selector);
  return items.map(({ metadata: { name, labels } }) => ({
    pod: name,
    port: ovnPorts[labels["app.kubernetes.io/component"]].clients,
  }));
}

/** Runs ovsdb-client in a replica's pod. It trusts the current certificate, so a refusal is the replica's. */
function connect({ pod, port }: Replica, key: string, command: string[], line?: () => void) {
  const tls = `--private-key=$key --certificate=$key --ca-cert=${ovnIdentity.file}`;
  const [verb, ...words] = command;
  const script = `key=/run/ovn/test.pem; cat >$key; exec ovsdb-client ${tls} ${verb} ssl:127.0.0.1:${port} "$@"`;
  const exec = ["exec", "-i", "-n", namespace, pod, "--", "sh", "-c", script, "sh", ...words];
  return attempt("kubectl", exec, { input: key, line });
}

const step = (text: string) => blockWith("docs/operate/credentials.md", text);

/** Replaces the key, and asserts that the old one opens no connection and has lost those that it had. */
async function rotateOvnKey(): Promise<void> {
  const [old, all] = await Promise.all([currentKey(), replicas()]);
  assert.ok(all.length >= 2);
  const connected = new Set<string>();
  for (const replica of all)
    void connect(replica, old, ["monitor", "_Server", "Database", "name"], () =>
      connected.add(replica.pod),
    ).then(() => connected.delete(replica.pod));
  await eventually("the old key has connected", 60, async () => connected.size === all.length);

  await follow(step(ovnIdentity.secret));

  assert.deepEqual([...connected], []);
  const key = await currentKey();
  for (const replica of all) {
    assert.equal((await connect(replica, key, ["list-dbs"])).code, 0, replica.pod);
    // With TLS 1.3, the client sometimes fails to write before it has read the alert.
    const { code } = await eventually(`${replica.pod} names the reason`, 60, async () => {
      const result = await connect(replica, old, ["list-dbs"]);
      return (result.code === 0 || result.stderr.includes("unknown ca")) && result;
    });
    assert.notEqual(code, 0, replica.pod);
  }
}

/** New networks reach the southbound database and all nodes, and the agents respond. */
async function assertClientsWork(context: TestContext): Promise<void> {
  const start = Date.now();
  await eventually("all pods are ready", 290, allPodsAreReady);
  await nbctl("--timeout=100", "--wait=hv", "sync");
  const api = await apiAs();
  // Several, because each worker of the API has connections of its own.
  const networks: string[] = [];
  for (let count = 0; count < 10; count++)
    networks.push((await api("network", "POST /v2.0/networks", { network: {} })).network.id);
  await nbctl("--timeout=50", "--wait=hv", "sync");
  const datapaths = await sbctl("list", "Datapath_Binding");
  assert.deepEqual(
    networks.filter((id) => !datapaths.includes(id)),
    [],
  );
  context.diagnostic(
    `networks were created ${Math.round((Date.now() - start) / 1000)} s after the last step`,
  );
  for (const id of networks) await api("network", `DELETE /v2.0/networks/${id}`);
  await eventually("all agents are alive", 180, async () => {
    const { agents } = await api("network", "GET /v2.0/agents");
    return agents.length > 0 && agents.every(({ alive }) => alive);
  });
}

test("After a rotation, the old key is useless, and every client uses the new one", async (context) => {
  await rotateOvnKey();
  await assertClientsWork(context);
});

test("With per-node certificates, the nodes connect again after their restart", async (context) => {
  await up({ "genestack:nodeCertificates": true }, "base");
  context.after(() => up({}, "base"));
  await rotateOvnKey();
  await follow(step("metadata-agent"));
  await assertClientsWork(context);
});
