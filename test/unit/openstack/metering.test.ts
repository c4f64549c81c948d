import assert from "node:assert/strict";
import { test } from "node:test";
import { parse } from "yaml";
import { ceilometer } from "../../../components/openstack/ceilometer";
import { cloudkitty } from "../../../components/openstack/cloudkitty";
import { gnocchi } from "../../../components/openstack/gnocchi";
import { serviceValues } from "../../../components/service/service-values";
import { around } from "./around";

const surroundings = around();
const keystone = surroundings.keystone!;
const database = surroundings.database!;
const storage = { size: "10Gi", accessMode: "ReadWriteMany" } as const;

test("Measures lie in a volume that all of Gnocchi's programs see, or in an object store", () => {
  const own = serviceValues(gnocchi({ release: "2024.1", storage, database }), surroundings);
  assert.equal(own.claims!.measures!.accessMode, "ReadWriteMany");
  for (const pod of [own.workloads.api!, own.workloads.metricd!, own.jobs!["store-upgrade"]!])
    assert.equal(pod.volumes!.measures!.claim, "measures");

  const store = {
    type: "s3",
    endpoint: "https://s3.example.org",
    bucket: "measures",
    secret: "keys",
  } as const;
  const far = serviceValues(gnocchi({ release: "2024.1", storage, database, store }), surroundings);
  assert.deepEqual(far.claims, {});
  assert.match(far.files["gnocchi.conf"]!, /s3_bucket_prefix = measures/);
  const key = far.workloads.metricd!.env!.find(({ name }) => name === "OS_STORAGE__S3_SECRET_ACCESS_KEY");
  assert.deepEqual(key, { name: "OS_STORAGE__S3_SECRET_ACCESS_KEY", secret: "keys", key: "secretKey" });
});

const metering = (compute: "libvirt" | "fake") =>
  serviceValues(
    ceilometer({ region: "RegionOne", keystone, compute: { driver: compute, image: "image" } as any }),
    surroundings,
  );

test("Ceilometer asks the hypervisor of each compute node, and may only read there", () => {
  const { compute } = metering("libvirt").workloads;
  assert.equal(compute!.kind, "DaemonSet");
  assert.equal(compute!.volumes!.libvirt!.readOnly, true);
  assert.deepEqual(compute!.privileges, { user: 65534 });
  assert.equal(metering("fake").workloads.compute, undefined);
});

test("What is measured is a file of its own, for which settings may have another", () => {
  const { files } = metering("libvirt");
  assert.ok(parse(files["polling.yaml"]!).sources[0].meters.includes("cpu"));
  const definitions = { "polling.yaml": { sources: [{ name: "all", interval: 60, meters: ["*"] }] } };
  const description = ceilometer({
    ...{ region: "RegionOne", keystone, definitions },
    compute: { driver: "libvirt", image: "image" },
  });
  const own = serviceValues(description, surroundings).files;
  assert.deepEqual(parse(own["polling.yaml"]!), definitions["polling.yaml"]);
  assert.equal(own["pipeline.yaml"], files["pipeline.yaml"]);
});

const rating = (args: Partial<Parameters<typeof cloudkitty>[0]> = {}) =>
  serviceValues(cloudkitty({ release: "2024.1", region: "RegionOne", database, ...args }), surroundings);

test("Cloudkitty asks for the steps in which Gnocchi keeps what is measured", () => {
  const period = (seconds: number) => ({ config: { "cloudkitty.conf": { collect: { period: seconds } } } });
  const { metrics } = parse(rating(period(300)).files["metrics.yml"]!);
  assert.equal(metrics.cpu.extra_args.force_granularity, 300);
  assert.throws(() => rating(period(60)), /\[collect\] period is 60.*300, 3600/s);
});

test("Prices are told once the API runs, and change no other pod", () => {
  const with5 = rating({ prices: { instance: 5 } });
  const { prices } = with5.jobs!;
  assert.ok(prices!.dependsOn!.includes("Deployment/api"));
  assert.deepEqual(with5.workloads, rating().workloads);
  assert.equal(rating().jobs!.prices, undefined);
});

test("Cloudkitty may call Cinder only when a price names a volume type by its ID", () => {
  const callsCinder = (type: string) =>
    rating({ prices: { "volume.size": { volume_type: { [type]: 1 } } } }).egress!.some(
      ({ port }) => port === 8776,
    );
  assert.equal(callsCinder("0b1c2d3e-0000-4000-8000-123456789abc"), true);
  assert.equal(callsCinder("ssd"), false);
});
