// @needs empty-cluster
import assert from "node:assert/strict";
import { resolve } from "node:path";
import { before, test } from "node:test";
import { attempt, run } from "../../lib/run";
import { prepareFirstServer } from "../../local/first-server";
import { onNode } from "../../local/node/namespaces";
import { clusterNodes } from "../../local/node/node";
import { stackSettings } from "../../local/stack";
import { up as startCloud } from "../../local/up";
import { assertAudited } from "../support/audit";
import {
  eventually,
  kubectl,
  kubectlJson,
  labelComputeNodes,
  namespace,
  openstack,
  secret,
  up,
} from "../support/cloud";
import { openConsole } from "../support/console";
import { allPodsAreReady } from "../support/ha/cluster";
import { pythonIn } from "../support/in-pod";

/* A cloud on two nodes with a running instance switches to per-node certificates, as docs/reference/security.md describes. */

const client = (...args: string[]) => run("openstack", args, { timeout: 600 });
const boot = (name: string) =>
  client(
    "server",
    "create",
    "--image=tiny",
    "--flavor=m1.tiny",
    "--network=external",
    "--security-group=pings",
    "--wait",
    name,
  );
const nodesAreUp = async () =>
  (await openstack<any[]>("compute", "service", "list", "--service=nova-compute")).filter(
    ({ State, Status }) => State === "up" && Status === "enabled",
  ).length === 2;

before(async () => {
  const overlay = resolve(__dirname, "../fixtures/moving");
  const env = await startCloud({ stack: "aio", cluster: "local", nodes: 2, overlay });
  Object.assign(process.env, env, { OS_COMPUTE_API_VERSION: "2.30" });
  await labelComputeNodes();
  await eventually(
    "Nova knows both nodes",
    290,
    async () => (await openstack<unknown[]>("hypervisor", "list")).length === 2,
  );
  await prepareFirstServer(await stackSettings({ name: "aio", env }), env);
  await boot("earlier");

  await up({ "genestack:nodeCertificates": true, "genestack:audit": true });
  await kubectl("delete", "pods", "-n", namespace, "-l", "app.kubernetes.io/component=libvirt");
  await eventually("all pods are ready", 290, allPodsAreReady);
  await eventually("nova-compute has reconnected", 290, nodesAreUp);
});

/** The node of an instance, once it answers a ping from there. */
async function answersOn(name: string): Promise<string> {
  const { addresses, "OS-EXT-SRV-ATTR:host": host } = await openstack("server", "show", name);
  const node = clusterNodes().find((one) => one.name === host)!;
  const ping = onNode(node, "ping", ["-c1", "-W2", addresses.external[0]]);
  await eventually(`${name} answers on ${host}`, 200, async () => (await attempt(...ping)).code === 0);
  return host;
}

test("The earlier instance migrates live and cold, and keeps its console", async () => {
  const first = await answersOn("earlier");
  await client("server", "migrate", "--live-migration", "--wait", "earlier");
  assert.notEqual(await answersOn("earlier"), first);
  await openConsole("earlier");
  await client("server", "migrate", "--wait", "earlier");
  assert.equal(await answersOn("earlier"), first);
});

test("A new instance gets its port and its metadata, and all agents are alive", async () => {
  await boot("later");
  await answersOn("later");
  await eventually("it has its hostname", 120, async () =>
    /later/.test(await client("console", "log", "show", "later")),
  );
  const agents = await openstack<any[]>("network", "agent", "list");
  assert.deepEqual(
    agents.map(({ Alive }) => Alive),
    [true, true, true, true],
  );
});

async function podOn(node: string, component: string) {
  const selectors = [
    `--selector=app.kubernetes.io/component=${component}`,
    `--field-selector=spec.nodeName=${node}`,
  ];
  return (await kubectlJson("get", "pods", "-n", namespace, ...selectors)).items[0];
}

/** Runs ovn-sbctl or ovn-nbctl in the second node's controller pod, with that node's certificate. */
async function asSecondNode(database: "nb" | "sb", port: number, ...command: string[]): Promise<string> {
  const { spec } = await kubectlJson("get", "service", "-n", namespace, `ovn-${database}-0`);
  const { metadata } = await podOn("genestack-1", "controller");
  const tls = ["-p/node-identity/node.key", "-c/node-identity/node.crt", "-C/node-identity/node-ca.crt"];
  const ctl = [`ovn-${database}ctl`, "--timeout=10", `--db=ssl:${spec.clusterIP}:${port}`, ...tls];
  return kubectl("exec", "-n", namespace, metadata.name, "--", ...ctl, ...command);
}

test("In OVN, a node changes its own chassis and nothing else", async () => {
  const mark = (chassis: string) => ["set", "Chassis", chassis, "external_ids:test=true"];
  await asSecondNode("sb", 6645, ...mark("genestack-1"));
  await assert.rejects(asSecondNode("sb", 6645, ...mark("genestack-0")), /RBAC rules/);
  await assert.rejects(asSecondNode("sb", 6645, "create", "Address_Set", "name=refused"), /RBAC rules/);
  await assert.rejects(asSecondNode("sb", 6642, "show"), /Alarm clock|connection failed/);
  await assert.rejects(asSecondNode("nb", 6641, "show"), /connection failed/);
});

test("No node agent mounts OVN's shared key or a CA", async () => {
  const { items } = await kubectlJson("get", "daemonsets", "-n", namespace);
  const mounted = items.flatMap(({ spec }: any) =>
    spec.template.spec.volumes.flatMap((volume: any) => volume.secret?.secretName ?? []),
  );
  assert.deepEqual([...new Set(mounted)], ["nova-node-certificates"]);
});

test("libvirt presents its node's name, admits another node, and refuses the shared key", async () => {
  const shared = await secret("nova-node-certificates");
  const script = `
import socket, ssl, sys, tempfile
def connect(*identity):
    tls = ssl.create_default_context(cafile="/node-identity/node-ca.crt")
    tls.check_hostname = False
    tls.load_cert_chain(*identity)
    try:
        peer = tls.wrap_socket(socket.create_connection((sys.argv[1], 16514), 30))
        return peer.getpeercert()["subject"][0][0][1] if peer.recv(1) == bytes([1]) else "refused"
    except (ssl.SSLError, ConnectionError):
        return "refused"
with tempfile.NamedTemporaryFile("w") as file:
    print(${JSON.stringify(shared["libvirt.key"]! + shared["libvirt.crt"])}, file=file, flush=True)
    print(connect("/node-identity/node.crt", "/node-identity/node.key"), connect(file.name))`;
  const [from, to] = [await podOn("genestack-1", "compute"), await podOn("genestack-0", "libvirt")];
  assert.equal(await pythonIn(from.metadata.name, script, to.status.hostIP), "genestack-0 refused");
});

test("A CA ignores the name in a request, and denies another service's agent", async () => {
  const script = `
import sys
sys.path.insert(0, "/programs")
from node_certificate import *
request = openssl(*NEW_KEY, "-subj", "/CN=genestack-0", "-keyout", "/dev/null")
print(openssl("x509", "-noout", "-subject", stdin=signed(sys.argv[1], request)[0]).decode())`;
  const { metadata } = await podOn("genestack-1", "compute");
  assert.match(await pythonIn(metadata.name, script, "genestack.internal/openstack-nova"), /genestack-1$/);
  await assert.rejects(
    pythonIn(metadata.name, script, "genestack.internal/openstack-ovn"),
    /denied the request/,
  );
});

test("The APIs have logged CADF events", () =>
  assertAudited(["keystone", "glance", "placement", "neutron", "nova"]));
