import assert from "node:assert/strict";
import { test } from "node:test";
import { glance } from "../../../components/openstack/glance";
import { placement } from "../../../components/openstack/placement";
import { serviceValues } from "../../../components/service/service-values";
import type { EnvValues } from "../../../components/service/values";
import { around, description } from "./around";

const proxyImage = "haproxy:3.0";
const workers = 2;

test("requests wait in a proxy on the port of the service, as many as there are threads pass", () => {
  const { workloads, proxyImage: image } = serviceValues(placement, around({ proxyImage, workers }));
  const { port, proxy, command, leave, volumes } = workloads.api!;
  assert.deepEqual(
    [image, port, proxy],
    [proxyImage, 8778, { port: 18778, requests: 2 * workers - 1, reserve: true }],
  );
  assert.ok(command.includes("--http-socket=0.0.0.0:18778"));
  assert.deepEqual(volumes!.programs!.files, [
    "wsgi_loader.py",
    "auth_middleware.py",
    "advisories.py",
    "no-clients.sh",
    "proxy.cfg",
    "proxy.lua",
    "ossa_2026_050.py",
    "ossa_2026_052.py",
  ]);
  assert.deepEqual(
    leave,
    ["sh", "/programs/no-clients.sh", "8778"],
    "it goes on while the proxy has clients",
  );
});

test("without an image for the proxy the program has the port itself", () => {
  const { port, proxy, command } = serviceValues(placement, around({ workers })).workloads.api!;
  assert.deepEqual([port, proxy], [8778, undefined]);
  assert.ok(command.includes("--http-socket=0.0.0.0:8778"));
});

test("a program whose file says its port is told the other one, and asked whether it answers", () => {
  const storage = { size: "1Gi", accessMode: "ReadWriteOnce" } as const;
  const own = glance({ storage, region: "RegionOne", publicUrl: "http://images", workers });
  const { env, alive, proxy } = serviceValues(own, around({ proxyImage, workers })).workloads.api!;
  const variable = env!.find(({ name }: EnvValues) => name === "OS_DEFAULT__BIND_PORT");
  assert.deepEqual(variable, { name: "OS_DEFAULT__BIND_PORT", value: `${proxy!.port}` });
  assert.deepEqual(alive!.slice(-5), [
    "/programs/answers.py",
    "19292",
    "/healthcheck",
    "database.openstack.svc",
    "3306",
  ]);
});

test("uploads get half of the slots", () => {
  const storage = { size: "1Gi", accessMode: "ReadWriteOnce" } as const;
  const own = glance({ storage, region: "RegionOne", publicUrl: "http://images", workers });
  const { proxy } = serviceValues(own, around({ proxyImage, workers })).workloads.api!;
  assert.deepEqual([proxy!.requests, proxy!.uploads!.requests], [127, 64]);
});

test("a program that says no number of requests has no proxy", () => {
  const { proxy } = serviceValues(description(), around({ proxyImage })).workloads.api!;
  assert.equal(proxy, undefined);
});
