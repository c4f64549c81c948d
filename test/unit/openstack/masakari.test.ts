import assert from "node:assert/strict";
import { test } from "node:test";
import { masakari } from "../../../components/openstack/masakari";
import { serviceValues } from "../../../components/service/service-values";
import { around } from "./around";

const surroundings = around({ publicUrl: "https://instance-ha.cloud.example.org" });
const description = masakari({ region: "RegionOne", keystone: surroundings.keystone! });
const { api, engine, hostmonitor } = serviceValues(description, surroundings).workloads;

test("Who looks for lost nodes may list them, and has nothing of the databases", () => {
  assert.deepEqual(hostmonitor!.clusterRules, [{ apiGroups: [""], resources: ["nodes"], verbs: ["list"] }]);
  assert.ok(!hostmonitor!.env!.some(({ name }) => name.startsWith("DATABASE")));
  assert.equal(api!.clusterRules ?? engine!.clusterRules, undefined);
});

test("One looks for them while another one's node is lost", () => {
  assert.equal(hostmonitor!.replicas, 2);
});

test("What asks Nova has the password of the service's own user", () => {
  for (const { env } of [api!, engine!])
    assert.deepEqual(
      env!.find(({ name }) => name === "OS_DEFAULT__OS_PRIVILEGED_USER_PASSWORD"),
      { name: "OS_DEFAULT__OS_PRIVILEGED_USER_PASSWORD", secret: "masakari-keystone", key: "password" },
    );
});
