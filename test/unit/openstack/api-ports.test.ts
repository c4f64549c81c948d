import assert from "node:assert/strict";
import { test } from "node:test";
import * as pulumi from "@pulumi/pulumi";
import { Cache, Database, Queue } from "../../../components/infrastructure";
import { apiPorts } from "../../../components/service/api-ports";
import { createServices, type Services } from "../../../components/install/services";
import { footprintOf } from "../../../settings/footprints";
import { cloudSettings } from "../../../settings/read";
import { serviceNames } from "../../../settings/schema";
import { record } from "../infrastructure/record";

test("the table has the port of every service in the service catalog", async () => {
  const settings = cloudSettings({
    footprint: "base",
    domain: "cloud.example.org",
    services: [...serviceNames],
  });
  let services!: Services;
  await record((opts) => {
    const parent = new pulumi.ComponentResource("test:test:Cloud", "cloud", {}, opts);
    const server = { namespace: "openstack", image: "server:1", replicas: 1, storage: { size: "1Gi" } };
    services = createServices({
      settings,
      footprint: footprintOf(settings),
      parent,
      openstack: new pulumi.ComponentResource("test:test:Namespace", "openstack"),
      priority: new pulumi.ComponentResource("test:test:PriorityClass", "priority"),
      priorityClassName: "priority",
      database: new Database("database", server, opts),
      queue: new Queue("queue", server, opts),
      cache: new Cache("cache", { ...server, memory: 64 }, opts),
    });
  });
  const inCatalog = Object.entries(services).filter(([, { endpoints }]) => Object.keys(endpoints).length > 0);
  assert.deepEqual(
    Object.fromEntries(inCatalog.map(([name, { internalUrl }]) => [name, internalUrl])),
    Object.fromEntries(
      Object.entries(apiPorts).map(([name, port]) => [name, `http://${name}-api.openstack.svc:${port}`]),
    ),
  );
});
