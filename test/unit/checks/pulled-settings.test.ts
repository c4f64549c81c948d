import assert from "node:assert/strict";
import { test } from "node:test";
import { checkPulledSettings } from "../../../components/checks/pulled-settings";
import { cloudSettings } from "../../../settings/read";

/** The command that continues on a cloud whose services run these releases, if the update is refused. */
function commandFor(
  running: Record<string, string>,
  settings: object = {},
  shippedRelease?: string,
  volumes: object[] = [],
) {
  const workloads = Object.entries(running).map(([service, release]) => ({
    apiVersion: "apps/v1",
    kind: "Deployment",
    metadata: { name: `${service}-api`, labels: { "app.kubernetes.io/name": service } },
    spec: {
      template: { spec: { volumes, containers: [{ image: `registry.example.org/openstack:${release}` }] } },
    },
  }));
  const pulled = cloudSettings({
    footprint: "aio",
    domain: "cloud.example.org",
    release: "2026.1",
    services: ["keystone", "zaqar"],
    ...settings,
  });
  const [finding] = checkPulledSettings({ workloads, shippedRelease }, pulled, "prod");
  if (finding) assert.equal(finding.blocks, "every update");
  return finding && /`(.*?)`/.exec(finding.remedy)![1];
}

test("A pulled release is refused with one command that keeps the running releases", () => {
  assert.equal(
    commandFor({ keystone: "2024.1", zaqar: "2025.1" }),
    "pulumi config rm genestack:release --stack prod",
  );
  assert.equal(
    commandFor({ keystone: "2025.1", zaqar: "2025.1" }),
    "pulumi config set-all --path --plaintext genestack:release=2025.1 --stack prod",
  );
  assert.equal(
    commandFor({ keystone: "2025.2", zaqar: "2026.1" }),
    "pulumi config set-all --path --plaintext genestack:keystone.release=2025.2 " +
      "--plaintext genestack:zaqar.release=2026.1 --stack prod",
  );
});

test("It is refused even if one step would reach it, and for a single service", () => {
  assert.equal(
    commandFor({ keystone: "2025.1", zaqar: "2025.1" }, { keystone: { release: "2025.1" } }),
    "pulumi config rm genestack:release --stack prod",
  );
});

test("A deliberate upgrade, a new service and a cloud that has the release pass", () => {
  const running = { keystone: "2025.1", zaqar: "2025.1" };
  assert.equal(commandFor(running, {}, "2026.1"), undefined);
  assert.equal(commandFor(running, { release: "2025.2" }), undefined);
  assert.equal(
    commandFor(running, { keystone: { release: "2026.1" }, zaqar: { release: "2026.1" } }),
    undefined,
  );
  assert.equal(commandFor({ keystone: "2026.1" }), undefined);
  assert.equal(commandFor({}), undefined);
});

test("The internal TLS of a pulled base is refused while the cloud runs without it, by the same command", () => {
  const base = { footprint: "base", internalTls: true };
  const keepPlain = "--plaintext genestack:internalTls=false --stack prod";
  assert.equal(commandFor({ keystone: "2026.1" }, base), `pulumi config set-all --path ${keepPlain}`);
  assert.equal(
    commandFor({ keystone: "2024.1" }, base),
    `pulumi config set-all --path --plaintext genestack:release= ${keepPlain}`,
  );
  assert.equal(commandFor({ keystone: "2026.1" }, base, "2026.1"), undefined);
  const certificate = { secret: { secretName: "keystone-tls" } };
  assert.equal(commandFor({ keystone: "2026.1" }, base, undefined, [certificate]), undefined);
});
