import assert from "node:assert/strict";
import { test } from "node:test";
import { programs, python, skip } from "./python";

interface VolumeType {
  name: string;
  /** Of the option volume_backend_name. */
  leadsTo?: string;
  description?: string;
  hidden?: true;
  /** Whether there are volumes of it. */
  used?: true;
}

/** Runs volume_types.py with a Cinder that has these services and types; returns what it says, and the types then. */
async function run(backends: string[], services: string[], types: VolumeType[]) {
  const script = `
import json, sys
from types import SimpleNamespace as Module

class CinderException(Exception): pass

backends, services, given, programs = map(json.loads, sys.argv[1:])
types = {
    one["name"]: {
        "id": one["name"],
        "description": one.get("description"),
        "extra_specs": {"volume_backend_name": one["leadsTo"]} if "leadsTo" in one else {},
        "is_public": "hidden" not in one,
        "used": "used" in one,
    }
    for one in given
}

def create(admin, name, extra_specs):
    types[name] = {"id": name, "description": None, "extra_specs": extra_specs, "is_public": True, "used": False}

def update(admin, id, name, description, is_public):
    types[id].update(description=description, is_public=is_public)

def destroy(admin, id):
    if types[id]["used"]:
        raise CinderException("there are volumes")
    del types[id]

volume_types = Module(
    get_all_types=lambda admin: dict(types), create=create, update=update, destroy=destroy
)
ServiceList = Module(get_all_by_binary=lambda admin, binary: [Module(host=host) for host in services])
cinder = Module(context=Module(RequestContext=None), exception=Module(CinderException=CinderException))
cinder.objects = Module(ServiceList=ServiceList)
sys.modules["cinder"] = cinder
sys.modules["cinder.volume"] = Module(volume_types=volume_types)
sys.modules["cinder_database"] = Module(connect=lambda: None)
sys.path.insert(0, programs)
import volume_types as program
program.main(*backends)
print(json.dumps({name: [one["is_public"], one["extra_specs"].get("volume_backend_name")] for name, one in types.items()}))`;
  const given = [backends, services, types, programs].map((one) => JSON.stringify(one));
  const { code, stdout, stderr } = await python(["-c", script, ...given]);
  assert.equal(code, 0, stderr);
  const lines = stdout.trim().split("\n");
  return { types: JSON.parse(lines.pop()!) as Record<string, unknown>, lines };
}

const service = (name: string) => `cinder-volume-${name}@${name}`;
const typeOf = (name: string): VolumeType => ({ name, leadsTo: name });

test("a new backend gets a type of its name, which leads to it", { skip }, async () => {
  const { types } = await run(["rbd", "nfs"], [service("rbd")], [{ name: "__DEFAULT__" }, typeOf("rbd")]);
  assert.deepEqual(types, { __DEFAULT__: [true, null], rbd: [true, "rbd"], nfs: [true, "nfs"] });
});

test("A type whose name differs from a new backend's only in case is left alone", { skip }, async () => {
  const { types } = await run(["ssd"], [], [{ name: "SSD" }]);
  assert.deepEqual(types, { SSD: [true, null] });
});

test("a type that people deleted does not come back, unless it is the default one", { skip }, async () => {
  const { types } = await run(["rbd", "nfs"], [service("rbd"), service("nfs")], []);
  assert.deepEqual(types, { rbd: [true, "rbd"] });
});

test("the type of a backend that is gone goes as well, and people's own stay", { skip }, async () => {
  const gold = { name: "gold", leadsTo: "nfs" };
  const elsewhere = { name: "tape", leadsTo: "tape" };
  const { types, lines } = await run(
    ["rbd"],
    [service("rbd"), service("nfs"), "storage-1@tape"],
    [typeOf("rbd"), typeOf("nfs"), gold, elsewhere],
  );
  assert.deepEqual(types, { rbd: [true, "rbd"], gold: [true, "nfs"], tape: [true, "tape"] });
  assert.match(lines.join("\n"), /^volume type gold: uses the removed backend nfs/m);
});

test("a type with volumes is hidden until they are gone, or the backend is back", { skip }, async () => {
  const hiding = await run(["rbd"], [service("nfs")], [typeOf("rbd"), { ...typeOf("nfs"), used: true }]);
  assert.deepEqual(hiding.types.nfs, [false, "nfs"]);
  assert.match(hiding.lines.join(), /volume type nfs: hidden, .* but not deleted: there are volumes/);
  const nfs: VolumeType = { ...typeOf("nfs"), description: "Its backend is gone.", hidden: true };
  assert.equal("nfs" in (await run(["rbd"], [], [typeOf("rbd"), nfs])).types, false);
  assert.deepEqual((await run(["rbd", "nfs"], [], [typeOf("rbd"), nfs])).types.nfs, [true, "nfs"]);
});

test("a type that people hid stays hidden", { skip }, async () => {
  const { types } = await run(["rbd"], [service("rbd")], [{ ...typeOf("rbd"), hidden: true }]);
  assert.deepEqual(types, { rbd: [false, "rbd"] });
});
