import assert from "node:assert/strict";
import { test } from "node:test";
import { filterOptions } from "../../../components/openstack/nova/filters";
import { resourceSettings } from "../../../components/resources/settings";

const declared = (extraSpecs: object, metadata: object) => ({
  declared: resourceSettings.parse({
    flavors: { fast: { vcpus: 1, ram: 512, disk: 1, extraSpecs } },
    aggregates: { new: { metadata } },
  }),
});

const added = (extraSpecs: object, metadata: object) =>
  filterOptions(declared(extraSpecs, metadata)).enabled_filters.slice(
    filterOptions({}).enabled_filters.length,
  );

test("declared flavors and aggregates get the filters that they need, and no others", () => {
  const byExtraSpecs = ["AggregateInstanceExtraSpecsFilter"];
  assert.deepEqual(added({ "aggregate_instance_extra_specs:gen": "2" }, { gen: "2" }), byExtraSpecs);
  assert.deepEqual(added({ ssd: "true" }, { ssd: "true" }), byExtraSpecs);
  assert.deepEqual(added({}, { filter_tenant_id_2: "1234" }), ["AggregateMultiTenancyIsolation"]);
  assert.deepEqual(added({ "hw:cpu_policy": "shared", note: "old" }, { gen: "2" }), []);
});

test("a list of the user's own is refused if it lacks a needed filter", () => {
  const scheduling = declared({ "aggregate_instance_extra_specs:gen": "2" }, {});
  assert.throws(
    () => filterOptions(scheduling, ["ComputeFilter"]),
    /lacks AggregateInstanceExtraSpecsFilter, which the flavor fast needs/,
  );
  assert.throws(() => filterOptions({ reservations: true }, ["ComputeFilter"]), /which Blazar needs/);
  assert.ok(filterOptions(scheduling, ["AggregateInstanceExtraSpecsFilter"]));
});
