// @spoils
// @timeout 5400
import assert from "node:assert/strict";
import { test } from "node:test";
import { python } from "../../components/service/program";
import { run } from "../../lib/run";
import { deployAllServices } from "../../local/test/all-services";
import { assertVerified } from "../support/ceph";
import { eventually, kubectl, namespace, openstack } from "../support/cloud";
import { query } from "../support/monitoring";
import { testFiles } from "../support/nested-tests";
import { genestack, skipCheckpoints, takeBackup } from "../support/operator";

/* What restarts all 21 services: a restore, and another issuer of the internal certificates. */

skipCheckpoints();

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
  await deployAllServices({ "genestack:internalTls": { issuer: "corp" }, ...(await unifiedLimits()) });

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
