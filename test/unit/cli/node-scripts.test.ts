import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { project } from "../../../lib/paths";
import { programs, python, skip } from "../scripts/python";

const prelude = `
import json, sys
from unittest.mock import MagicMock
sys.modules["keystoneauth1"] = sys.modules["keystoneauth1.session"] = MagicMock()
import node_host, node_migrations
cloud = MagicMock()
host = node_host.Host(cloud, "compute-7")
no_records = {"migrations": [], "server_groups": [], "aggregates": []}
def server(id, on="compute-7", task=None):
    return {"id": id, "name": id, "status": "ACTIVE", node_host.HOST: on, node_host.TASK: task}
`;

/** Runs a script of `genestack node` against a mock of the APIs, and returns its variable `result`. */
async function resultOf(script) {
  const env = { PYTHONPATH: `${programs}:${join(project, "cli/nodes")}` };
  const { code, stdout, stderr } = await python(
    ["-c", `${prelude}${script}\nprint(json.dumps(result))`],
    env,
  );
  assert.equal(code, 0, stderr);
  return JSON.parse(stdout.trim().split("\n").at(-1));
}

test("A drain waits for a snapshot that began after its listing, and then migrates", { skip }, async () => {
  const result = await resultOf(`
state, reads, posts = server("web"), [], []
def get(path, **_):
    if not path.startswith("/servers/"):
        return no_records
    reads.append(path)
    state[node_host.TASK] = "image_uploading" if len(reads) < 3 else None
    return {"server": dict(state)}
def post(path, body):
    posts.append([*body, state[node_host.TASK]])
    state[node_host.HOST] = "compute-8"
    return MagicMock()
cloud.compute.get, cloud.compute.post = get, post
cloud.compute.list = lambda *_, host, **__: [dict(state)] if state[node_host.HOST] == host else []
node_migrations.migrate_all(host, 60)
result = {"posts": posts, "failures": host.failures}`);
  assert.deepEqual(result, { posts: [["os-migrateLive", null]], failures: {} });
});

test("An unfinished migration is stale once its instance rests on another node", { skip }, async () => {
  const result = await resultOf(`
statuses = {"evacuated": "running", "moving": "running", "moved": "completed"}
answers = {
    "/os-services": {"services": []},
    "/os-migrations": {"migrations": [{"uuid": f"of-{id}", "instance_uuid": id, "status": status} for id, status in statuses.items()]},
    "/servers/evacuated": {"server": server("evacuated", on="compute-8")},
}
cloud.compute.get = lambda path, **_: answers.get(path, no_records)
cloud.compute.list = lambda *_, **__: [server("moving", task="migrating")]
cloud.network.get = lambda _: {"agents": []}
result = host.state()["staleMigrations"]`);
  assert.deepEqual(result, [{ id: "of-evacuated", instance: "evacuated", status: "running" }]);
});

test("A drain does not migrate an instance that has left the node since its listing", { skip }, async () => {
  const result = await resultOf(`
host.read_instance = lambda _: server("web", on="compute-8")
node_migrations.run_step(host, server("web") | {"step": "live-migrate"}, 60)
result = cloud.compute.post.called`);
  assert.equal(result, false);
});

test("A partial instance record is reported as a database error", { skip }, async () => {
  const result = await resultOf(`
cloud.compute.get = lambda _: {"server": {"id": "web", "status": "UNKNOWN"}}
try:
    node_migrations.settle(host, {"id": "web", "step": "wait"}, 60)
except node_host.ApiError as error:
    result = str(error)`);
  assert.match(result, /^Nova cannot read its cell database/);
});

test("Ironic's nova-compute is no destination for instances", { skip }, async () => {
  const result = await resultOf(`
def has_other(name):
    services = [{"host": one, "status": "enabled", "state": "up"} for one in ("compute-7", name)]
    cloud.compute.get = lambda *_, **__: no_records | {"services": services}
    return host.state()["hasOtherHypervisor"]
cloud.compute.list = lambda *_, **__: []
cloud.network.get = lambda _: {"agents": []}
result = [has_other("compute-8"), has_other("nova-compute-ironic-0")]`);
  assert.deepEqual(result, [true, false]);
});

test("A stopped instance is not migrated if its keys are in another project", { skip }, async () => {
  const result = await resultOf(`
records = {
    "/volumes/plain": {"volume": {"encrypted": False}},
    "/volumes/luks": {"volume": {"encrypted": True}},
    "/volumes/tpm": {"volume": {"encrypted": False, "volume_image_metadata": {"hw_tpm_version": "2.0"}}},
    "/images/plain": {},
    "/images/tpm": {"hw_tpm_version": "2.0"},
}
def get(path):
    if path not in records:
        raise node_host.ApiError(404, "not found")
    return records[path]
cloud.project_id, cloud.volume.get, cloud.image.get = "admin", get, get
def instance(id, volume="plain", image="plain", specs={}, project="tenant", status="SHUTOFF"):
    return server(id) | {
        "status": status,
        "tenant_id": project,
        "image": image and {"id": image},
        "flavor": {"extra_specs": specs},
        "os-extended-volumes:volumes_attached": [{"id": volume}],
    }
cloud.compute.get = lambda *_, **__: no_records
cloud.compute.list = lambda *_, **__: [
    instance("plain"),
    instance("deleted image", image="deleted"),
    instance("own", volume="luks", project="admin"),
    instance("running", volume="luks", status="ACTIVE"),
    instance("encrypted", volume="luks"),
    instance("vTPM by flavor", specs={"hw:tpm_version": "2.0"}),
    instance("vTPM by image", image="tpm"),
    instance("vTPM by boot volume", volume="tpm", image=""),
]
result = [one["id"] for one in host.instances() if "blocker" in one]`);
  assert.deepEqual(result, ["encrypted", "vTPM by flavor", "vTPM by image", "vTPM by boot volume"]);
});

test(
  "An instance that has moved since a restored backup is neither migrated nor rebooted",
  { skip },
  async () => {
    const result = await resultOf(`
moved = {"locked_reason": "Moved since the restored backup to compute-8"}
cloud.compute.get = lambda *_, **__: no_records
cloud.compute.list = lambda *_, **__: [server("web") | moved, server("db") | moved | {"status": "ERROR"}]
result = [one["blocker"] for one in host.instances() if one["hasMoved"]]`);
    assert.equal(
      result.filter((blocker) => blocker.endsWith("docs/recover/orphans.md#moved-instances")).length,
      2,
    );
  },
);

test("An affinity group blocks its members, unless one is on another node", { skip }, async () => {
  const result = await resultOf(`
policies = {"alone": "affinity", "soft": "soft-affinity", "apart": "anti-affinity", "split": "affinity", "shelved": "affinity"}
others = {"split": "compute-8", "shelved": None}
groups = [
    {"id": f"of-{id}", "policy": policy, "members": [id, *([f"{id}-2"] if id in others else [])]}
    for id, policy in policies.items()
]
def get(path, offset=0, **_):
    if path.startswith("/servers/"):
        return {"server": server("other", on=others[path.removeprefix("/servers/").removesuffix("-2")])}
    return no_records | {"server_groups": groups[offset:offset + 2]}
cloud.compute.get = get
cloud.compute.list = lambda *_, **__: [server(id) for id in policies]
result = [one["blocker"].split(" binds")[0] for one in host.instances() if "blocker" in one]`);
  assert.deepEqual(result, ["affinity group of-alone", "affinity group of-shelved"]);
});

test(
  "An undrain waits for the drain's cold migration and confirms it, but migrates nothing",
  { skip },
  async () => {
    const result = await resultOf(`
node_migrations.POLL_SECONDS = 0
state = server("db", on="compute-8", task="resize_finish") | {"status": "RESIZE", "OS-EXT-STS:power_state": 4}
migration = {"instance_uuid": "db", "status": "post-migrating", "migration_type": "migration", "source_compute": "compute-7"}
migration["user_id"] = cloud.session.get_user_id()
reads, posts = [], []
def get(path, **_):
    if path != "/servers/db":
        return no_records | {"migrations": [migration]}
    reads.append(path)
    if len(reads) == 4:
        state.update({"status": "VERIFY_RESIZE", node_host.TASK: None})
    return {"server": dict(state)}
def post(path, body):
    posts.append([path, *body, state["status"]])
    state["status"], migration["status"] = "SHUTOFF", "confirmed"
    return MagicMock()
cloud.compute.get, cloud.compute.post = get, post
cloud.compute.list = lambda *_, **__: [server("web")]
node_migrations.migrate_all(host, 60, {"confirm"})
result = {"posts": posts, "failures": host.failures}`);
    assert.deepEqual(result, {
      posts: [["/servers/db/action", "confirmResize", "VERIFY_RESIZE"]],
      failures: {},
    });
  },
);
