import assert from "node:assert/strict";
import { test } from "node:test";
import { blazar } from "../../../components/openstack/blazar";
import { nova } from "../../../components/openstack/nova";
import { serviceValues } from "../../../components/service/service-values";
import { around } from "./around";

const surroundings = around();
const keystone = surroundings.keystone!;

test("One program begins and ends leases, as a user of its own", () => {
  const { workloads, files } = serviceValues(
    blazar({ region: "RegionOne", keystone }),
    around({ release: "2025.1" }),
  );
  assert.equal(workloads.manager!.replicas, 1);
  assert.match(files["blazar.conf"]!, /os_auth_host = keystone-api\.openstack\.svc\nos_auth_port = 5000/);
  assert.match(files["blazar.conf"]!, /os_admin_username = blazar/);
});

const schedulerFile = (reservations: boolean) =>
  serviceValues(
    nova({
      ...{
        namespace: "openstack",
        region: "RegionOne",
        replicas: { min: 1, max: 1 },
        keystone,
        reservations,
      },
      ...{ compute: { driver: "libvirt", image: "image" }, neutron: { metadataSecret: "secret" } },
    }),
    surroundings,
  ).files["nova-scheduler.conf"]!;

test("With Blazar, Nova's scheduler has its filter beside the usual ones", () => {
  assert.doesNotMatch(schedulerFile(false), /Blazar|Aggregate|available_filters/);
  const file = schedulerFile(true);
  assert.match(file, /^enabled_filters = ComputeFilter,.*ServerGroupAffinityFilter,.*BlazarFilter$/m);
  assert.match(file, /^available_filters = nova\.scheduler\.filters\.all_filters$/m);
  assert.match(file, /^available_filters = blazarnova\./m);
});
