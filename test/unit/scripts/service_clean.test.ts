import assert from "node:assert/strict";
import { chmodSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { programs, python, skip } from "./python";

interface Service {
  binary: string;
  host: string;
  state?: "up";
}

/** Runs service_clean.py with an API that lists these services; returns what it removes, by the API or cinder-manage. */
async function removed(serviceType: string, services: Service[], stay: string[]): Promise<string[]> {
  const script = `
import json, os, sys
from types import SimpleNamespace as Module
folder, programs, listed, *arguments = sys.argv[1:]
# Where cinder-manage is, beside Python.
sys.executable = os.path.join(folder, "python")
log = open(os.path.join(folder, "log"), "a")
services = [{"state": "down", "id": one["host"], **one} for one in json.loads(listed)]
api = Module(
    get=lambda path: Module(json=lambda: {"services": services}),
    delete=lambda path: print("DELETE", path, file=log, flush=True),
)
sys.modules["own_user"] = Module(api=lambda configuration, region, service_type, microversion: api)
sys.path.insert(0, programs)
import service_clean
service_clean.main("some.conf", "RegionOne", *arguments)`;
  const folder = mkdtempSync(join(tmpdir(), "genestack-service-clean-"));
  try {
    const [manage, log] = [join(folder, "cinder-manage"), join(folder, "log")];
    writeFileSync(manage, `#!/bin/sh\necho "$*" >>${log}\n`);
    chmodSync(manage, 0o755);
    writeFileSync(log, "");
    const { code, stderr } = await python([
      ...["-c", script, folder, programs],
      ...[JSON.stringify(services), serviceType, ...stay],
    ]);
    assert.equal(code, 0, stderr);
    return readFileSync(log, "utf8").split("\n").filter(Boolean);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

test("Nova forgets conductors and schedulers whose pods are gone, and never a node", { skip }, async () => {
  const services: Service[] = [
    { binary: "nova-conductor", host: "nova-conductor-0" },
    { binary: "nova-conductor", host: "nova-conductor-1" },
    // Still ending, or there by a patch.
    { binary: "nova-conductor", host: "nova-conductor-2", state: "up" },
    { binary: "nova-scheduler", host: "nova-scheduler-1" },
    { binary: "nova-scheduler", host: "controller.example.org" },
    { binary: "nova-compute", host: "node-1" },
    { binary: "nova-compute", host: "nova-compute-1" },
  ];
  assert.deepEqual(await removed("compute", services, ["nova-conductor-0", "nova-scheduler-0"]), [
    "DELETE /os-services/nova-conductor-1",
    "DELETE /os-services/nova-scheduler-1",
  ]);
});

test(
  "Cinder forgets the services of backends that are gone, and none that run elsewhere",
  { skip },
  async () => {
    const services: Service[] = [
      { binary: "cinder-volume", host: "cinder-volume-rbd@rbd" },
      { binary: "cinder-volume", host: "cinder-volume-nfs@nfs" },
      { binary: "cinder-volume", host: "storage-1@lvm" },
      { binary: "cinder-backup", host: "cinder-backup-0" },
      { binary: "cinder-scheduler", host: "cinder-scheduler-0" },
    ];
    assert.deepEqual(
      await removed("block-storage", services, ["cinder-volume-rbd@rbd", "cinder-scheduler-0"]),
      ["service remove cinder-volume cinder-volume-nfs@nfs", "service remove cinder-backup cinder-backup-0"],
    );
  },
);
