import assert from "node:assert/strict";
import { test } from "node:test";
import { checkBackups } from "../../components/checks/backups";
import { keyringFindings } from "../../components/checks/ceph";
import { checkGatewayNeeds } from "../../components/checks/gateway";
import { checkNewCloud } from "../../components/checks/new-cloud";
import { checkSecrets } from "../../components/checks/secrets";
import { alertmanager } from "../../components/monitoring/servers";
import { specOf } from "../../settings/footprints";
import { readSettings } from "../../settings/read";
import { productionConfig, textOf } from "../support/manual";

const settings = readSettings(
  Object.fromEntries(
    Object.entries(productionConfig()).map(([key, value]) => [
      key,
      typeof value === "string" ? value : JSON.stringify(value),
    ]),
  ),
);

/** Secret -> its keys, sorted. */
type SecretKeys = Record<string, string[]>;

/** The Secrets that the preflight checks ask for on an empty cluster, read from the commands that they suggest. */
async function requestedSecrets(): Promise<SecretKeys> {
  const cluster = {
    secrets: new Map(),
    apis: [],
    jobs: [],
    servedSecrets: [],
    gatewayClasses: [],
    certManagers: [],
    certificates: {},
    pendingCertificates: {},
  };
  const findings = [
    ...checkSecrets(cluster, specOf(settings)),
    ...checkBackups(cluster, settings),
    ...checkGatewayNeeds(cluster, settings),
    ...(await keyringFindings(settings, async () => "")),
  ];
  return Object.fromEntries(
    findings.map(({ what, remedy }) => {
      const [, type, name, rest = ""] = /create secret (\w+) (\S+)(.*)/.exec(remedy) ?? [];
      assert.ok(name, what);
      const keys =
        type === "tls" ? ["tls.crt", "tls.key"] : rest.match(/\w+(?==(\.\.\.|\/dev))|(?<=file=)[\w.]+(?==)/g);
      return [name, [...(keys ?? [])].sort()];
    }),
  );
}

/** The Prometheus operator derives this name from the Alertmanager's. No check asks for it, because the pods start without it. */
function receiverSecret(): SecretKeys {
  const { metadata, spec } = alertmanager({ images: { alertmanager: "" }, storage: {} } as any);
  return { [spec.configSecret ?? `alertmanager-${metadata.name}`]: ["alertmanager.yaml"] };
}

function documentedSecrets(): SecretKeys {
  const [, section = ""] = /^## Secrets\n([^]*?)^## /m.exec(textOf("docs/start/production.md")) ?? [];
  return Object.fromEntries(
    [...section.matchAll(/^\| `(\S+)` +\|([^|]*)\|/gm)].map(([, name, keys]) => [
      name,
      keys!.match(/[\w.]+/g)!.sort(),
    ]),
  );
}

test("The production guide lists exactly the Secrets and keys that its stack file needs", async () => {
  assert.deepEqual(documentedSecrets(), { ...(await requestedSecrets()), ...receiverSecret() });
});

test("Its stack file has every setting that a new cloud must state", () => {
  assert.deepEqual(checkNewCloud(settings), []);
});
