import assert from "node:assert/strict";
import { test } from "node:test";
import { programs, python, skip } from "./python";

interface Host {
  on_maintenance?: boolean;
  failover_segment_id?: string;
}

interface Cloud {
  /** Node -> seconds for which it has not been ready; 0 while it is. */
  nodes: Record<string, number>;
  /** Compute node -> state of its service in Nova. */
  services: Record<string, "up" | "down">;
  /** Compute node whose service is disabled -> its instances. */
  disabled?: Record<string, string[]>;
  /** Compute node -> the reasons for which administrators have locked its instances. */
  locks?: Record<string, (string | null)[]>;
  /** Those that Masakari knows, in the segment `nodes`. */
  hosts?: Record<string, Host>;
  /** Nodes without the taint out-of-service. */
  unfenced?: string[];
  fencing?: "taint" | "external";
}

/** What lost_nodes.py tells Masakari about such a cloud. */
async function told(cloud: Cloud): Promise<unknown[]> {
  const script = `
import calendar, json, sys, time
from types import SimpleNamespace as Module
programs, cloud = sys.argv[1:]
cloud = json.loads(cloud)
now = calendar.timegm((2026, 1, 1, 12, 0, 0))
answer = lambda value: Module(json=lambda: value)

def node(name, seconds):
    since = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(now - seconds))
    ready = {"type": "Ready", "status": "Unknown" if seconds else "True", "lastTransitionTime": since}
    if name == "without-runtime":
        ready["status"] = "False"
    labels = {"topology.kubernetes.io/zone": "north"} if name.startswith("north") else {}
    keys = ["unreachable"] if name in cloud.get("unfenced", []) else ["unreachable", "out-of-service"]
    spec = {"taints": [{"key": f"node.kubernetes.io/{key}"} for key in keys]} if seconds else {}
    return {"metadata": {"name": name, "labels": labels}, "spec": spec, "status": {"conditions": [ready]}}

class Masakari:
    said = []
    def get(self, path):
        if path == "/segments":
            return answer({"segments": [{"name": "nodes", "uuid": "nodes"}]})
        hosts = [{"name": name, "uuid": name, "on_maintenance": False, "failover_segment_id": "nodes", **host}
                 for name, host in cloud.get("hosts", {}).items()]
        return answer({"hosts": hosts})
    def post(self, path, json):
        self.said.append(["POST", path, json])
        return answer({"segment": {"uuid": "new"}})
    def delete(self, path):
        self.said.append(["DELETE", path])

sys.path.insert(0, programs)
errors = Module(Conflict=Exception)
client = Module(adapter=Module(Adapter=None), exceptions=errors)
sys.modules.update({"keystoneauth1": client, "keystoneauth1.adapter": client.adapter, "keystoneauth1.exceptions": errors})
sys.modules["own_user"] = Module()
sys.modules["kubernetes_api"] = Module(call=lambda path: {"items": [node(*one) for one in cloud["nodes"].items()]})
import lost_nodes
disabled = cloud.get("disabled", {})
services = [{"host": host, "state": state, "status": "disabled" if host in disabled else "enabled"}
            for host, state in cloud["services"].items()]
def nova_get(path, params, microversion=None):
    if path == "/servers/detail":
        assert (params["locked_by"], microversion) == ("admin", "2.73")
        return answer({"servers": [{"locked_reason": one} for one in cloud.get("locks", {}).get(params["host"], [])]})
    return answer({"servers": disabled[params["host"]]} if path == "/servers" else {"services": services})
lost_nodes.watch(Masakari(), Module(get=nova_get), now, cloud.get("fencing", "taint"))
print(json.dumps(Masakari.said))`;
  const { code, stdout, stderr } = await python(["-c", script, programs, JSON.stringify(cloud)]);
  assert.equal(code, 0, stderr);
  return JSON.parse(stdout.trim().split("\n").at(-1)!);
}

test("A node that Kubernetes and Nova both miss is lost", { skip }, async () => {
  const [[method, path, { notification }]] = (await told({
    nodes: { one: 60, two: 0 },
    services: { one: "down", two: "up" },
    hosts: { one: {}, two: {} },
  })) as any;
  assert.deepEqual([method, path], ["POST", "/notifications"]);
  assert.deepEqual(notification, {
    type: "COMPUTE_HOST",
    hostname: "one",
    generated_time: "2026-01-01T12:00:00",
    payload: { event: "STOPPED", cluster_status: "OFFLINE", host_status: "NORMAL" },
  });
});

test(
  "One that only Kubernetes or only Nova misses is not, nor one that is away for a moment",
  { skip },
  async () => {
    const said = await told({
      nodes: { "without-kubelet": 600, "without-queue": 0, restarted: 59 },
      services: { "without-kubelet": "up", "without-queue": "down", restarted: "down" },
      hosts: { "without-kubelet": {}, "without-queue": {}, restarted: {} },
    });
    assert.deepEqual(said, []);
  },
);

test(
  "A drained node may reboot, but a disabled one with instances is still protected",
  { skip },
  async () => {
    const said = await told({
      nodes: { drained: 600, busy: 600 },
      services: { drained: "down", busy: "down" },
      disabled: { drained: [], busy: ["web"] },
      hosts: { drained: {}, busy: {} },
    });
    assert.deepEqual(
      said.map(([, , { notification }]) => notification.hostname),
      ["busy"],
    );
  },
);

test("A node whose kubelet reports that it is not ready is not lost", { skip }, async () => {
  const said = await told({
    nodes: { "without-runtime": 600 },
    services: { "without-runtime": "down" },
    hosts: { "without-runtime": {} },
  });
  assert.deepEqual(said, []);
});

test(
  "A node whose instances have moved since a restored backup is not evacuated again",
  { skip },
  async () => {
    const said = await told({
      nodes: { restored: 600, other: 600 },
      services: { restored: "down", other: "down" },
      locks: { restored: [null, "Moved since the restored backup to third"], other: [null, "abuse"] },
      hosts: { restored: {}, other: {} },
    });
    assert.deepEqual(
      said.map(([, , { notification }]) => notification.hostname),
      ["other"],
    );
  },
);

test("A lost node is evacuated only once it is fenced, unless the site fences", { skip }, async () => {
  const cloud: Cloud = {
    nodes: { partitioned: 600, off: 600 },
    services: { partitioned: "down", off: "down" },
    hosts: { partitioned: {}, off: {} },
    unfenced: ["partitioned"],
  };
  const evacuated = async (given: Cloud) =>
    (await told(given)).map(([, , { notification }]) => notification.hostname).sort();
  assert.deepEqual(await evacuated(cloud), ["off"]);
  assert.deepEqual(await evacuated({ ...cloud, fencing: "external" }), ["off", "partitioned"]);
});

test("Masakari is told once", { skip }, async () => {
  const said = await told({
    nodes: { one: 600 },
    services: { one: "down" },
    hosts: { one: { on_maintenance: true } },
  });
  assert.deepEqual(said, []);
});

test("Masakari knows the compute nodes, by their zones, and no others", { skip }, async () => {
  const said = await told({
    nodes: { one: 0, "north-1": 0, "without-servers": 0 },
    services: { one: "up", "north-1": "up" },
    hosts: { removed: {} },
  });
  const host = (name: string) => ({ host: { name, type: "COMPUTE", control_attributes: "kubernetes" } });
  const segment = { name: "north", recovery_method: "auto", service_type: "COMPUTE" };
  const expected = [
    ["POST", "/segments/nodes/hosts", host("one")],
    ["POST", "/segments", { segment }],
    ["POST", "/segments/new/hosts", host("north-1")],
    ["DELETE", "/segments/nodes/hosts/removed"],
  ];
  const sorted = (all: unknown[]) => all.map((one) => JSON.stringify(one)).sort();
  assert.deepEqual(sorted(said), sorted(expected));
});
