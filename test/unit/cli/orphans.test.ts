import assert from "node:assert/strict";
import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, test } from "node:test";
import { printOrphans } from "../../../cli/orphans";
import { skip } from "../scripts/python";
import { run } from "./run";

/* The command's own scripts run here, on a temporary folder, with stubs of kubectl, libvirt and SQLAlchemy. */

const stubs = {
  kubectl: `#!/bin/sh
cd "$(dirname "$0")"
[ "$1" != config ] || exit 0
shift
[ "$2" != lease ] || exec sed "s/RENEWED/$$/" lease.json
[ "$1" != create ] && [ "$2" != configmap ] || exit 0
[ "$1" != get ] || exec cat pods.json
[ ! -e "$2.down" ] || { echo "container not found" >&2; exit 1; }
export POD="$2" OS_DATABASE__CONNECTION=url OS_API_DATABASE__CONNECTION=url
shift 5
[ "$1" != cat ] || exec echo "enabled_backends = file:file,bucket:s3"
shift
sed "s|/var/lib/nova/instances|instances|" | python3 -S "$@"`,
  "sqlalchemy.py": `
import contextlib, datetime, json, os
text = str
class Result(list):
    def scalar_one(self): return datetime.datetime(2020, 1, 1)
class Engine:
    def __init__(self, url): pass
    def connect(self): return contextlib.nullcontext(self)
    def execute(self, query):
        if "host" in query: return json.load(open("hosts.json")).items()
        if "attachment" in query: return json.load(open("attachments.json")).items()
        if "metadata" in query: return json.load(open("owners.json")).items()
        rows = Result([id] for id in open("records").read().split())
        if "images" in query and os.path.exists("records.next"): os.rename("records.next", "records")
        return rows
create_engine = Engine`,
  "libvirt.py": `
import json, os, pathlib
VIR_DOMAIN_JOB_NONE = VIR_DOMAIN_XML_INACTIVE = VIR_DOMAIN_UNDEFINE_MANAGED_SAVE = VIR_DOMAIN_UNDEFINE_NVRAM = 0
node = pathlib.Path(os.environ["POD"])
class virDomain:
    def __init__(self, id): self.id, self.data = id, json.loads((node / id).read_text())
    def UUIDString(self): return self.id
    def name(self): return "instance-00000004"
    def XMLDesc(self, flags=0): return self.data["xml"]
    def isActive(self): return 1
    def isPersistent(self): return 1
    def jobInfo(self): return [self.data["job"]]
    def destroy(self): self.stopped = True
    def undefineFlags(self, flags): self.stopped and (node / self.id).unlink()
class open:
    def __init__(self, uri): pass
    def listAllDomains(self): return [virDomain(file.name) for file in node.iterdir()]
    def lookupByUUIDString(self, id): return virDomain(id)`,
};

const { PATH } = process.env;
let folder: string;

const id = (digit: number) => `0000000${digit}-0000-4000-8000-000000000000`;
const write = (file: string, text = "") => writeFileSync(join(folder, file), text, { mode: 0o755 });
const filesIn = (directory: string) => readdirSync(join(folder, directory)).sort();

const pod = (name: string, service: string, component: string, volume = "", mountPath = "") => ({
  metadata: { name, labels: { "app.kubernetes.io/name": service, "app.kubernetes.io/component": component } },
  spec: { nodeName: name, containers: [{ name: component, volumeMounts: [{ name: volume, mountPath }] }] },
  status: { phase: "Running" },
});
const pods = [
  pod("keystone", "keystone", "api"),
  pod("conductor", "nova", "conductor"),
  pod("one", "nova", "compute", "libvirt-run", "/run/libvirt"),
  pod("two", "nova", "compute-gpu", "libvirt-run", "/run/libvirt"),
  pod("files", "cinder", "volume-files", "volumes-files", "volumes"),
  pod("ceph", "cinder", "volume-ceph"),
  pod("cinder", "cinder", "api"),
  pod("types", "cinder", "volume-types"),
  pod("glance", "glance", "api", "images", "glance"),
];

function addDomain(uuid: string, { node = "one", year = "2021", job = 0, volume = "", isNovas = true } = {}) {
  const metadata = `<metadata><n:instance xmlns:n="http://openstack.org/xmlns/libvirt/nova/1.1">
    <n:creationTime>${year}-01-01 00:00:00</n:creationTime></n:instance></metadata>`;
  const xml = `<domain>${isNovas ? metadata : ""}<devices><disk><serial>${volume}</serial></disk></devices></domain>`;
  write(`${node}/${uuid}`, JSON.stringify({ xml, job }));
  mkdirSync(join(folder, "instances", uuid), { recursive: true });
}

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "genestack-orphans-"));
  for (const directory of ["one", "two", "volumes", "glance/images"])
    mkdirSync(join(folder, directory), { recursive: true });
  for (const [file, text] of Object.entries(stubs)) write(file, text);
  write("pods.json", JSON.stringify({ items: pods }));
  write("lease.json");
  write("owners.json", "{}");
  write("attachments.json", "{}");
  write("records", id(0));
  write("hosts.json", JSON.stringify({ [id(0)]: "one" }));
  process.env.PATH = `${folder}:${PATH}`;
});
afterEach(() => {
  process.env.PATH = PATH;
  rmSync(folder, { recursive: true });
});

test("Orphans are listed, and removed only with --remove and consent", { skip }, async () => {
  addDomain(id(0));
  addDomain(id(1), { volume: id(2) });
  for (const file of [id(0), id(2), `${id(2)}.info`]) write(`volumes/volume-${file}`);
  for (const file of [id(0), id(3), "notes"]) write(`glance/images/${file}`);
  assert.deepEqual((await run("orphans")).out.split("\n"), [
    "Orphans:",
    `  instance ${id(1)} (instance-00000004 on node one)`,
    `  volume ${id(2)} (backend files)`,
    `  image ${id(3)} (file store)`,
    "Not inspected:",
    "  Cinder backend ceph: other clouds may share this storage",
    "  Glance store bucket: other clouds may share this storage",
    "To delete them, run `genestack orphans --remove`.",
  ]);
  await assert.rejects(run("orphans", "--remove"), /--yes/);
  assert.deepEqual(filesIn("one"), [id(0), id(1)]);

  assert.equal((await run("orphans", "--remove", "--yes")).code, 0);
  assert.deepEqual(["one", "instances", "volumes", "glance/images"].map(filesIn), [
    [id(0)],
    [id(0)],
    [`volume-${id(0)}`],
    [id(0), "notes"],
  ]);
});

test("--json lists the orphans, and those that were removed", { skip }, async () => {
  write(`glance/images/${id(3)}`);
  const orphans = [{ kind: "image", id: id(3), location: "file store" }];
  assert.deepEqual(JSON.parse((await run("orphans", "--json")).out).orphans, orphans);
  assert.deepEqual(JSON.parse((await run("orphans", "--remove", "--yes", "--json")).out).removed, orphans);
});

test("What is attached, migrating or another cloud's is kept", { skip }, async () => {
  addDomain(id(0), { volume: id(7) });
  addDomain(id(1), { isNovas: false });
  addDomain(id(2), { year: "2019" });
  addDomain(id(3), { job: 2, volume: id(8) });
  for (const node of ["one", "two"]) addDomain(id(4), { node });
  addDomain(id(5));
  mkdirSync(join(folder, "instances", `${id(5)}_resize`));
  for (const digit of [7, 8, 9]) write(`volumes/volume-${id(digit)}`);
  utimesSync(join(folder, `volumes/volume-${id(9)}`), 0, 0);
  const { out } = await run("orphans", "--remove", "--yes");
  assert.equal(out.match(/, kept: /g)?.length, 9, out);
  assert.deepEqual([filesIn("one").length, filesIn("volumes").length], [6, 3]);
});

test("An instance that is not on the node where Nova has it is listed, and kept", { skip }, async () => {
  const hosts = { [id(0)]: "one", [id(1)]: "two", [id(2)]: null, [id(3)]: "two" };
  write("hosts.json", JSON.stringify(hosts));
  write("records", Object.keys(hosts).join(" "));
  for (const digit of [0, 1, 2]) addDomain(id(digit));
  addDomain(id(3), { job: 2 });
  const { orphans } = JSON.parse((await run("orphans", "--remove", "--yes", "--json")).out);
  assert.deepEqual(Object.fromEntries(orphans.map(({ id, keep }) => [id, keep.split(";")[0]])), {
    [id(1)]: "Nova has it on two",
    [id(2)]: "Nova has it on no node",
  });
  assert.equal(filesIn("one").length, 4);
});

test("Without a node or a database, nothing that depends on it is removed", { skip }, async () => {
  addDomain(id(1));
  write(`volumes/volume-${id(2)}`);
  write("two.down");
  write("conductor.down");
  const libvirtOnly = pod("three", "nova", "libvirt", "libvirt-run", "/run/libvirt");
  write("pods.json", JSON.stringify({ items: [...pods, libvirtOnly] }));
  const { out } = await run("orphans", "--remove", "--yes");
  assert.match(out, /kept: may be attached.*Not inspected:.*node two: .*node three: .*instances: /s);
  assert.deepEqual([filesIn("one").length, filesIn("volumes").length], [1, 1]);
});

test("The only copy of a shelved instance or a migrated volume is kept", { skip }, async () => {
  write("owners.json", JSON.stringify({ [id(1)]: id(0), [id(2)]: id(0) }));
  write(`volumes/volume-${id(1)}`);
  write(`glance/images/${id(2)}`);
  const { out } = await run("orphans", "--remove", "--yes");
  assert.match(out, /kept: the data of volume .*kept: the disk of shelved instance /s);
  write("conductor.down");
  assert.match(
    (await run("orphans", "--remove", "--yes")).out,
    /kept: may be the disk of a shelved instance/,
  );
  assert.deepEqual([filesIn("volumes").length, filesIn("glance/images").length], [1, 1]);
});

test("Volumes are kept while Nova has instances on a node without pods", { skip }, async () => {
  write(
    "pods.json",
    JSON.stringify({ items: pods.filter(({ metadata }) => !["one", "two"].includes(metadata.name)) }),
  );
  write(
    "hosts.json",
    JSON.stringify({ [id(0)]: "unlabeled", [id(1)]: "nova-compute-ironic-0", [id(3)]: null }),
  );
  write(`volumes/volume-${id(2)}`);
  const { orphans, notInspected } = JSON.parse((await run("orphans", "--remove", "--yes", "--json")).out);
  assert.match(orphans[0].keep, /may be attached/);
  assert.deepEqual(
    notInspected.filter((line) => line.startsWith("node")),
    ["node unlabeled: it has no nova-compute pod"],
  );
});

test("What gets a record after it was listed is not removed", { skip }, async () => {
  write(`glance/images/${id(1)}`);
  write("records.next", id(1));
  const { code, out } = await run("orphans", "--remove", "--yes");
  assert.deepEqual([code, existsSync(join(folder, "glance/images", id(1)))], [1, true]);
  assert.match(out, /^Skipped image/m);
});

test("Nothing is removed while another command holds the cloud's lock", { skip }, async () => {
  write(`glance/images/${id(1)}`);
  const spec = { holderIdentity: "a restore", leaseDurationSeconds: 60 };
  write("lease.json", JSON.stringify({ metadata: { resourceVersion: "RENEWED" }, spec }));
  await assert.rejects(run("orphans", "--remove", "--yes"), /the cloud is locked/);
  assert.deepEqual(filesIn("glance/images"), [id(1)]);
});

test("A running restore, a cluster without a cloud and wrong arguments are refused", async () => {
  write("pods.json", JSON.stringify({ items: [...pods, pod("restore", "backup", "restore")] }));
  await assert.rejects(run("orphans", "--remove", "--yes"), /A restore is running/);
  write("pods.json", JSON.stringify({ items: [] }));
  await assert.rejects(run("orphans"), /No cloud was found/);
  await assert.rejects(run("orphans", "--remove", id(1)), /too many arguments/);
  await assert.rejects(run("orphans", "--yes"), /without --remove/);
  await assert.rejects(printOrphans(), /No cloud was found/);
});

test(
  "A volume that libvirt has on another instance than Cinder is listed as a conflict",
  { skip },
  async () => {
    addDomain(id(0), { volume: id(1) });
    write("attachments.json", JSON.stringify({ [id(1)]: id(2) }));
    assert.match(
      (await run("orphans")).out,
      new RegExp(`volume ${id(1)}: .*\n  instance ${id(2)}: instance ${id(0)} uses`),
    );
  },
);
