import assert from "node:assert/strict";
import { test } from "node:test";
import { gnocchi } from "../../../components/openstack/gnocchi";
import { heat } from "../../../components/openstack/heat";
import { placement } from "../../../components/openstack/placement";
import { serviceValues } from "../../../components/service/service-values";
import type { PodValues } from "../../../components/service/values";
import { around, description } from "./around";

const internalTls = {
  certificate: "nova-tls",
  trust: { services: "internal-client", database: "database-ca-bundle" },
};
const proxyImage = "haproxy:3.0";
const authority = "/etc/internal-tls/ca.crt";

const variable = (pod: PodValues, name: string) =>
  pod.env?.flatMap((one) => (one.name === name && "value" in one ? [one.value] : []))[0];

test("clients of services and queue are told which authority to trust", () => {
  const { files } = serviceValues(
    description({ messaging: true, clients: ["neutron", "service_user"] }),
    around({ internalTls, proxyImage }),
  );
  const sections = new Map(
    files["nova.conf"]!.split(/^(?=\[)/m).map((text) => [text.split("\n")[0]!.slice(1, -1), text]),
  );
  for (const group of ["keystone_authtoken", "neutron", "service_user"])
    assert.match(sections.get(group)!, new RegExp(`^cafile = ${authority}$`, "m"), group);
  assert.match(sections.get("oslo_messaging_rabbit")!, /^ssl = True$/im);
  assert.match(sections.get("oslo_messaging_rabbit")!, new RegExp(`^ssl_ca_file = ${authority}$`, "m"));
});

test("what the user says of an authority counts", () => {
  const config = { "nova.conf": { keystone_authtoken: { cafile: "/mine" } } };
  const { files } = serviceValues(description(), around({ internalTls, proxyImage, config }));
  assert.match(files["nova.conf"]!, /^cafile = \/mine$/m);
});

test("the options of Heat's clients have another name", () => {
  const own = heat({ release: "2024.1", region: "RegionOne", publicUrl: "https://heat" });
  const { files } = serviceValues(own, around({ internalTls, proxyImage }));
  assert.match(files["heat.conf"]!, new RegExp(`^\\[clients\\]\\n(.+\\n)*ca_file = ${authority}$`, "m"));
});

test("a database is known by its own authority, whose certificates have no names of proxies", () => {
  const { workloads, jobs } = serviceValues(placement, around({ internalTls, proxyImage }));
  for (const pod of [workloads.api!, jobs!["db-sync"]!]) {
    const url = new URL(
      variable(pod, "OS_PLACEMENT_DATABASE__CONNECTION")!.replace("$(", "").replace(")", ""),
    );
    assert.deepEqual(Object.fromEntries(url.searchParams), {
      ...{ charset: "utf8mb4", ssl_ca: "/etc/database-tls/ca.crt", ssl_check_hostname: "false" },
    });
    assert.deepEqual(pod.volumes!["database-tls"], {
      path: "/etc/database-tls",
      secret: "database-ca-bundle",
    });
  }
  assert.equal(variable(jobs!.register!, "REQUESTS_CA_BUNDLE"), authority);
  assert.equal(variable(workloads.api!, "REQUESTS_CA_BUNDLE"), undefined, "others may ask the Internet");
});

test("every port has a proxy that speaks TLS, also of programs that take any number of requests", () => {
  const { workloads } = serviceValues(description(), around({ internalTls, proxyImage }));
  const { port, proxy, volumes } = workloads.api!;
  assert.deepEqual([port, proxy], [8774, { port: 18774, requests: 500, certificate: "nova-tls" }]);
  assert.ok(volumes!.programs!.files!.includes("proxy.sh"));
  assert.ok(
    !Object.values(volumes!).some(({ secret }) => secret === "nova-tls"),
    "the program itself needs no key",
  );
});

test("Gnocchi's Job verifies an S3 store with the same CAs as its API", () => {
  const store = { type: "s3", endpoint: "https://s3.example.org", bucket: "measures", secret: "s3" } as const;
  const own = gnocchi({
    release: "2024.1",
    store,
    storage: { size: "1Gi", accessMode: "ReadWriteMany" },
    database: { host: "database", port: 3306 },
    internalTls,
  });
  const { jobs, workloads } = serviceValues(own, around({ internalTls, proxyImage }));
  for (const pod of [jobs!["store-upgrade"]!, workloads.api!])
    assert.equal(variable(pod, "REQUESTS_CA_BUNDLE"), undefined);
  assert.equal(variable(jobs!.register!, "REQUESTS_CA_BUNDLE"), authority);
});
