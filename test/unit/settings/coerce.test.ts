import assert from "node:assert/strict";
import { test } from "node:test";
import { readSettings } from "../../../settings/read";

const good = { "genestack:footprint": "aio", "genestack:domain": "cloud.example.org" };

/** As Pulumi hands settings over: lists and objects as JSON, everything else as text. */
const read = (config: Record<string, unknown>) =>
  readSettings({
    ...good,
    ...Object.fromEntries(
      Object.entries(config).map(([key, value]) => [
        `genestack:${key}`,
        typeof value === "string" ? value : JSON.stringify(value),
      ]),
    ),
  });

const refused = (config: Record<string, unknown>): string => {
  try {
    read(config);
  } catch (error) {
    return (error as Error).message;
  }
  return assert.fail(`accepted: ${JSON.stringify(config)}`);
};

test("numbers may be in quotes, as `pulumi config set` writes some", () => {
  const { keystone, cache, queue } = read({
    keystone: { replicas: { min: "2", max: " 10 " } },
    cache: { replicas: "3", memory: "1_024" },
    queue: { replicas: "3" },
  });
  assert.deepEqual(keystone.replicas, { min: 2, max: 10 });
  assert.deepEqual(cache, { replicas: 3, memory: 1024 });
  assert.equal(queue.replicas, 3);
});

test("a number that readers of YAML read differently is refused with both of its meanings", () => {
  const workers = (replicas: string) => refused({ queue: { replicas } });
  assert.match(workers("010"), /queue\.replicas: is "010", .*write 10, or 8 if it is octal/);
  assert.match(workers("1,000"), /write 1000$/m);
  assert.match(refused({ containers: { requests: { cpu: "0,5", memory: "1Gi" } } }), /cpu: .*write 0\.5$/m);
});

test("releases and processors may be without quotes, other texts may not", () => {
  const { nova, containers } = read({
    nova: { release: 2025.1 },
    containers: { requests: { cpu: 2, memory: "1Gi" } },
  });
  assert.equal(nova.release, "2025.1");
  assert.equal(containers.requests?.cpu, "2");
  assert.match(
    refused({ neutron: { nodes: { network: true } } }),
    /neutron\.nodes\.network: is true, must be of type string; write "true"/,
  );
});

test("yes and on are true, no and off are false", () => {
  const flat = (value: string) =>
    read({
      neutron: { providerNetworks: { physnet1: { bridge: "br-ex", vlans: "100:200", flat: value } } },
    }).neutron.providerNetworks?.physnet1?.flat;
  assert.deepEqual(["yes", "ON", "True"].map(flat), [true, true, true]);
  assert.deepEqual(["no", "Off", "FALSE"].map(flat), [false, false, false]);
});

test("names among several are found whatever their case, others stay as they are", () => {
  const settings = read({
    footprint: "AIO ",
    region: "regionone",
    services: "Keystone, glance",
    neutron: { tunnel: "VXLAN" },
    cinder: { backends: { slow: { type: "NFS", shares: ["server:/volumes"] } } },
  });
  assert.equal(settings.footprint, "aio");
  assert.equal(settings.region, "regionone");
  assert.deepEqual(settings.services, ["keystone", "glance"]);
  assert.equal(settings.neutron.tunnel, "vxlan");
  assert.equal(settings.cinder.backends?.slow?.type, "nfs");
});

test("a size may have a space, small letters and a B, and a fraction", () => {
  const memory = (value: unknown) => read({ database: { memory: value } }).database.memory;
  for (const text of ["20Gi", "20 Gi", "20gi", "20GiB", " 20 gib "]) assert.equal(memory(text), "20Gi", text);
  assert.equal(memory("1.5Gi"), "1536Mi");
  assert.equal(read({ cache: { memory: "1 Gi" } }).cache.memory, 1024);
});

test("a size in units that some take for powers of 1000 is refused with the one of 1024", () => {
  for (const memory of ["20G", "20GB", "20 gb"])
    assert.match(refused({ database: { memory } }), /database\.memory: .*a size such as .*; write 20Gi$/m);
  assert.match(refused({ cinder: { backends: { slow: { type: "files", size: "20 GB" } } } }), /write 20Gi$/m);
});

test("a key without a value says nothing, but in a patch it removes something", () => {
  const patches = [{ target: { kind: "Deployment" }, patch: { spec: { paused: null } } }];
  const settings = read({
    storageClass: "null",
    queue: "null",
    glance: { replicas: null, config: { "glance-api.conf": null }, patches },
  });
  assert.equal(settings.storageClass, "");
  assert.deepEqual(settings.queue, {});
  assert.deepEqual(settings.glance, { config: { "glance-api.conf": {} }, patches });
});

test("options of services take the texts that a configuration file would have", () => {
  const { nova, horizon } = read({
    nova: {
      config: {
        "nova.conf": {
          DEFAULT: { cpu_allocation_ratio: "4", debug: "yes", my_ip: " 192.0.2.1 " },
          filter_scheduler: { enabled_filters: "ComputeFilter, NUMATopologyFilter" },
        },
      },
      computeGroups: {
        pinned: {
          label: { cpu: "pinned" },
          config: { "nova.conf": { DEFAULT: { reserved_host_cpus: "2" } } },
        },
      },
    },
    horizon: { config: { "local_settings.py": { settings: { DEBUG: "False", SITE_BRANDING: " x " } } } },
  });
  assert.deepEqual(nova.config, {
    "nova.conf": {
      DEFAULT: { cpu_allocation_ratio: 4, debug: true, my_ip: "192.0.2.1" },
      filter_scheduler: { enabled_filters: ["ComputeFilter", "NUMATopologyFilter"] },
    },
  });
  assert.deepEqual(nova.computeGroups?.pinned?.config, {
    "nova.conf": { DEFAULT: { reserved_host_cpus: 2 } },
  });
  assert.deepEqual(horizon.config?.["local_settings.py"], {
    settings: { DEBUG: false, SITE_BRANDING: " x " },
  });
});

test("options whose texts may mean several things are refused with the right forms", () => {
  const glance = (option: string, value: unknown) =>
    refused({ glance: { config: { "glance-api.conf": { DEFAULT: { [option]: value } } } } });
  assert.match(glance("workers", "010"), /workers = "010": .*write 10, or 8 if it is octal/);
  assert.match(glance("enabled_import_methods", "['web-download']"), /must be a list .*write \[/);
  assert.match(glance("workers", "two"), /workers = "two": must be an integer/);
});

test("backup, monitoring, gateway and prices accept the same spellings as other settings", () => {
  const certificate = { secret: "tls" };
  const envoy = { service: { spec: { loadBalancerIP: null, healthCheckNodePort: "1" } } };
  assert.deepEqual(
    read({
      backup: { keep: { points: "7" }, target: { type: "Volume", size: "80 GiB" } },
      monitoring: { enabled: "yes", storage: { size: "1.5Gi" } },
      gateway: { certificate, envoy, externalTrafficPolicy: "cluster", proxyProtocol: "true" },
      cloudkitty: { prices: { instance: "0.1" } },
    }),
    read({
      backup: { keep: { points: 7 }, target: { type: "volume", size: "80Gi" } },
      monitoring: { enabled: true, storage: { size: "1536Mi" } },
      gateway: { certificate, envoy, externalTrafficPolicy: "Cluster", proxyProtocol: true },
      cloudkitty: { prices: { instance: 0.1 } },
    }),
  );
});
