import assert from "node:assert/strict";
import { test } from "node:test";
import type { Workload } from "../../../components/service/description";
import { hostDatabasePolicies } from "../../../components/service/host-network";
import { serviceValues } from "../../../components/service/service-values";
import { around, description } from "./around";

const api = description().workloads.api!;
const agent: Workload = { command: () => ["agent"], host: { network: true } };

test("the database is opened only for a host-network pod with a database account", () => {
  const database = { namespace: "openstack", port: 3306 as const, endpointLabels: { app: "database" } };
  const policies = (workloads: Record<string, Workload>) =>
    hostDatabasePolicies(serviceValues(description({ workloads }), around()), database);
  assert.deepEqual(policies({ api, agent: { ...agent, databases: [] } }), []);
  assert.deepEqual(
    policies({ api, agent }).map(({ spec }) => [spec.podSelector.matchLabels, spec.ingress]),
    [[{ app: "database" }, [{ ports: [{ port: 3306, protocol: "TCP" }] }]]],
  );
});

test("only host-network pods that use the cache go through their node's proxy", () => {
  const cache = { ...around().cache, nodeServers: ["proxy:11211", "proxy:11212"] };
  const overrides = (caching: boolean) => {
    const { workloads } = serviceValues(
      description({ caching, workloads: { api, agent } }),
      around({ cache }),
    );
    return Object.values(workloads).map(({ env }) =>
      env!.find(({ name }) => name === "OS_CACHE__MEMCACHE_SERVERS"),
    );
  };
  assert.deepEqual(overrides(true), [
    undefined,
    { name: "OS_CACHE__MEMCACHE_SERVERS", value: "proxy:11211,proxy:11212" },
  ]);
  assert.deepEqual(overrides(false), [undefined, undefined]);
});
