// @timeout 10800
import assert from "node:assert/strict";
import { before, test } from "node:test";
import { python } from "../../components/service/program";
import { run } from "../../lib/run";
import { servicesOverlay } from "../../local/services-overlay";
import { up } from "../../local/up";
import { serviceNames } from "../../settings/schema";
import { assertAudited } from "../support/audit";
import { assertVerified } from "../support/ceph";
import { eventually, kubectl, kubectlJson, namespace, openstack } from "../support/cloud";
import { logsByPod } from "../support/logs";
import { monitoring, query, untilSilent } from "../support/monitoring";
import { testFiles } from "../support/nested-tests";
import { genestack, takeBackup } from "../support/operator";
import { copyStackFiles } from "../support/stack-copy";

/* A new `aio` with all services, and with the settings that each service must implement in its own way. */

const clusterDomain = "k8s.example";

async function deploy(internalTls, more = {}) {
  const overlay = servicesOverlay(serviceNames, {
    ...monitoring,
    "genestack:audit": true,
    "genestack:clusterDomain": clusterDomain,
    "genestack:internalTls": internalTls,
    "genestack:logFormat": "json",
    "genestack:region": "dfw",
    ...more,
  });
  Object.assign(process.env, await up({ stack: "aio", cluster: "local", overlay, clusterDomain }));
  // The stack file has its salt now.
  copyStackFiles();
}

before(() => deploy(true));

testFiles(["services/all", "services/catalog", "services/related", "e2e/1-instance"], "with these settings");

test("Prometheus reads every exporter and each API's certificate, and no alert fires", async () => {
  await untilSilent();
  const labels = async (label, expression) =>
    (await query(`count by (${label}) (${expression})`)).map(({ metric }) => metric[label]).sort();
  assert.deepEqual(await labels("job", "up == 0"), []);
  assert.deepEqual(await labels("job", "mysql_up == 1"), ["database"]);
  assert.deepEqual(await labels("binary", 'openstack_service_up{binary="nova-compute"} == 1'), [
    "nova-compute",
  ]);
  assert.deepEqual(
    await labels("service", 'probe_ssl_earliest_cert_expiry{job="api"}'),
    serviceNames.filter((name) => name !== "ceilometer").sort(),
  );
});

test("Every API has logged CADF events", () =>
  assertAudited(serviceNames.filter((name) => !["horizon", "skyline", "ceilometer"].includes(name))));

test("The checks find nothing, and the node commands read Nova and Neutron", async () => {
  assert.deepEqual(JSON.parse(await genestack("check", "--stack=aio", "--json")).findings, []);
  const [node] = (await kubectlJson("get", "nodes")).items;
  assert.match(await genestack("node", "undrain", node.metadata.name, "--yes"), /Enable nova-compute\nDone/);
});

async function podsThatLogged(texts) {
  const logs = Object.entries(await logsByPod());
  assert.ok(logs.length > 50);
  return logs.filter(([, log]) => texts.some((text) => log.includes(text))).map(([pod]) => pod);
}

// Some clients only log the error, and continue without the answer.
test("No pod has logged a certificate that it does not trust, or a failure of its log formatter", async () => {
  assert.deepEqual(await podsThatLogged(["CERTIFICATE_VERIFY_FAILED", "--- Logging error ---"]), []);
});

test("No pod has logged a password or a token", async () => {
  const { items } = await kubectlJson("get", "secrets", "-n", namespace);
  const passwords = items.flatMap(({ data }) =>
    data?.password ? [Buffer.from(data.password, "base64").toString()] : [],
  );
  assert.ok(passwords.length > serviceNames.length);
  // Every Fernet token begins like this.
  assert.deepEqual(await podsThatLogged([...passwords, "gAAAAA"]), []);
});

test("An idle API pod stops long before its grace period ends", async () => {
  const glance = ["-n", namespace, "-l", "app.kubernetes.io/name=glance,app.kubernetes.io/component=api"];
  const [pod] = (await kubectlJson("get", "pods", ...glance)).items;
  assert.equal(pod.spec.terminationGracePeriodSeconds, 300);
  await kubectl("delete", "pod", "-n", namespace, pod.metadata.name, "--timeout=90s");
  await eventually("its replacement responds", 180, () => openstack("image", "list"));
});

test("All databases are backed up and restored", async () => {
  const backup = await takeBackup();
  await openstack("network", "create", "after-backup");
  await genestack("restore", backup, "--stack=aio", "--yes");
  assert.deepEqual(await openstack("network", "list", "--name=after-backup"), []);
  await assertVerified();
});

const limits = {
  glance: {
    image_size_total: 1000,
    image_stage_total: 1000,
    image_count_total: 50,
    image_count_uploading: 5,
  },
  nova: { servers: 5, "class:VCPU": 1, "class:MEMORY_MB": 8192, "class:DISK_GB": 100 },
};

/** The default releases of both read their limits at Keystone's public endpoint. */
async function unifiedLimits() {
  for (const [service, resources] of Object.entries(limits))
    for (const [resource, limit] of Object.entries(resources)) {
      const options = [`--service=${service}`, "--region=dfw", `--default-limit=${limit}`];
      await openstack("registered", "limit", "create", ...options, resource);
    }
  return {
    "genestack:glance": { config: { "glance-api.conf": { DEFAULT: { use_keystone_limits: true } } } },
    "genestack:nova": { config: { "nova.conf": { quota: { driver: "nova.quota.UnifiedLimitsDriver" } } } },
  };
}

test("After a change of the issuer, the APIs work, and so does the cache once its proxy has restarted", async () => {
  const apiVersion = "cert-manager.io/v1";
  const secretName = "corp-ca";
  const items = [
    {
      apiVersion,
      kind: "Certificate",
      metadata: { name: secretName, namespace: "operators" },
      spec: { secretName, isCA: true, commonName: "corp", issuerRef: { kind: "Issuer", name: "corp-self" } },
    },
    {
      apiVersion,
      kind: "Issuer",
      metadata: { name: "corp-self", namespace: "operators" },
      spec: { selfSigned: {} },
    },
    { apiVersion, kind: "ClusterIssuer", metadata: { name: "corp" }, spec: { ca: { secretName } } },
  ];
  await run("kubectl", ["create", "--filename=-"], {
    input: items.map((item) => JSON.stringify(item)).join("\n"),
  });
  await deploy({ issuer: "corp" }, await unifiedLimits());

  await kubectl("delete", "pods", "-n", namespace, "-l", "app.kubernetes.io/name=memcached-proxy");
  const code = `import pymemcache
print(pymemcache.Client(("cache-proxy.${namespace}.svc", 11211), timeout=5).version())`;
  await eventually("the cache responds", 90, () =>
    kubectl("exec", "-n", namespace, "deployment/glance-api", "-c", "api", "--", python, "-c", code),
  );
  await eventually("every API has a trusted certificate", 300, async () => {
    const results = await query('probe_success{job="api"}');
    return results.length > 0 && results.every(({ value }) => value[1] === "1");
  });
  for (const resource of ["server", "volume", "image", "network", "stack", "secret"])
    await eventually(`${resource} list`, 120, () => openstack(resource, "list"));
});

test("Nova refuses an instance above its unified limit", async () => {
  await openstack("flavor", "create", "--vcpus=2", "--ram=128", "--disk=1", "two-vcpus");
  await assert.rejects(
    openstack("server", "create", "--image=tiny", "--flavor=two-vcpus", "--network=external", "refused"),
    /class:VCPU is over limit of 1/,
  );
});

// These create an instance and images, within the limits.
testFiles(["services/all", "services/related", "e2e/1-instance"], "with the new issuer and unified limits");
