import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { componentsOf, reportOf } from "../../../cli/versions/components";
import { packageOf } from "../../../cli/versions/packages";
import { readPods, type RunningContainer } from "../../../cli/versions/pods";
import { maintenanceOf } from "../../../releases/maintenance";
import { imageOf, imagesOf } from "../../../settings/images";
import { readSettings } from "../../../settings/read";

const settings = readSettings({
  "genestack:footprint": "aio",
  "genestack:domain": "cloud.example.org",
  "genestack:services": '["keystone","glance"]',
});
const digest = `sha256:${"a".repeat(64)}`;
const haproxy = imagesOf(settings).find((image) => image.includes("haproxy"))!;

const container = (over: Partial<RunningContainer> = {}): RunningContainer => ({
  ...{ namespace: "openstack", pod: "keystone-api-1", container: "api", service: "keystone" },
  ...{ image: imageOf(settings, "keystone"), digest, ready: true },
  ...over,
});
const glance = container({ service: "glance", pod: "glance-api-1", image: imageOf(settings, "glance") });

/** What is not as declared, by component. */
const driftOf = (running: RunningContainer[]) =>
  Object.fromEntries(
    componentsOf(settings, running).flatMap(({ name, drift }) => (drift.length > 0 ? [[name, drift]] : [])),
  );

test("What runs as declared is no drift, nor what stands beside a service", () => {
  const proxy = container({ container: "proxy", image: haproxy });
  assert.deepEqual(driftOf([container(), proxy, glance]), {});
});

test("An image that somebody has set by hand is shown, even one of another service", () => {
  const image = "quay.io/example/keystone:new";
  assert.deepEqual(driftOf([container({ image }), glance]), {
    keystone: [`keystone-api-1, container api, runs ${image}`],
  });
  const others = container({ image: imageOf(settings, "glance") });
  assert.match(driftOf([others, glance]).keystone![0]!, /glance/);
});

test("A service without pods is shown, an image that nobody declares, and a tag that changed", () => {
  const other = `sha256:${"b".repeat(64)}`;
  const found = driftOf([
    container(),
    container({ pod: "keystone-api-2", digest: other }),
    container({ pod: "debug", service: undefined, image: "docker.io/library/busybox:1" }),
  ]);
  assert.deepEqual(found, {
    keystone: ["nodes have 2 different images under that name"],
    glance: ["no pod is running"],
    busybox: ["debug, container api, runs this image, which the stack does not declare"],
  });
});

test("The report says how many are ready, and what gets no fixes", () => {
  const report = reportOf(componentsOf(settings, [container({ ready: false }), container(), glance]));
  assert.match(report, /^keystone +2024\.1 +over +a{12} +1\/2 /m);
  assert.match(report, /^2 services run unmaintained releases/m);
  assert.doesNotMatch(report, /Differences from the stack/);
});

test("Releases get fixes up to a day", () => {
  const on = (day: string) => maintenanceOf("2025.2", new Date(`${day}T12:00:00Z`));
  assert.deepEqual([on("2027-04-28"), on("2027-04-29")], ["2027-04-28", "over"]);
  assert.deepEqual([maintenanceOf("2024.1"), maintenanceOf("2030.1")], ["over", undefined]);
});

test("An image that a patch gives a server is no drift", () => {
  const image = "own/memcached:1.6.39";
  const patch = [{ op: "replace", path: "/spec/template/spec/containers/0/image", value: image }];
  const cache = { ...settings.cache, patches: [{ target: { kind: "StatefulSet" }, patch }] };
  const running = [container(), glance, container({ pod: "cache-0", service: "memcached", image })];
  const drifting = (given: object) =>
    componentsOf({ ...settings, ...given }, running).flatMap(({ name, drift }) => drift.map(() => name));
  assert.deepEqual([drifting({}), drifting({ cache })], [["memcached"], []]);
});

function folderOnPath(context) {
  const folder = mkdtempSync(join(tmpdir(), "genestack-versions-"));
  const path = process.env.PATH;
  process.env.PATH = `${folder}:${path}`;
  context.after(() => {
    process.env.PATH = path;
    rmSync(folder, { recursive: true });
  });
  return folder;
}

test("A package's version is read from a pod, and what is not known is said", async (context) => {
  const folder = folderOnPath(context);
  const running = [container(), { ...glance, ready: false }, container({ image: haproxy })];
  const [keystone, unready, proxy] = componentsOf(settings, running);
  const answered = (script: string, component = keystone!) => {
    writeFileSync(join(folder, "kubectl"), `#!/bin/sh\n[ $1 != config ] || exit 0\n${script}\n`, {
      mode: 0o755,
    });
    return packageOf(component);
  };
  assert.equal(await answered("echo /lib/python3.11/site-packages/keystone-25.0.0.dist-info"), "25.0.0");
  assert.equal(await answered("echo HAProxy version 3.0.11-1+deb13u5 2026/11/18", proxy), "3.0.11");
  assert.equal(await answered("exit 1", unready), "no pod is ready");
  assert.equal(await answered("echo ls: No such file or directory >&2; exit 2"), "not in the image");
  assert.equal(await answered("echo 'Error from server (Forbidden)' >&2; exit 1"), "exec is forbidden");
  assert.equal(await answered("echo error dialing backend >&2; exit 1"), "no response");
});

test("A pod on a lost node is not ready, whatever its containers last reported", async (context) => {
  const folder = folderOnPath(context);
  const items = ["True", "False"].map((status) => ({
    metadata: { name: status },
    spec: { containers: [{ name: "compute" }] },
    status: {
      conditions: [{ type: "Ready", status }],
      containerStatuses: [{ name: "compute", ready: true }],
    },
  }));
  writeFileSync(join(folder, "kubectl"), `#!/bin/sh\necho '${JSON.stringify({ items })}'\n`, { mode: 0o755 });
  const [running, lost] = await readPods(settings);
  assert.deepEqual([running.ready, lost.ready], [true, false]);
});
