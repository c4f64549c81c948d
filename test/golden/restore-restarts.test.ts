import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { test } from "node:test";
import { isDeepStrictEqual } from "node:util";
import { parseAllDocuments } from "yaml";
import type { Backups } from "../../components/backup";
import { DEFAULT_KUBE_VERSION } from "../../components/chart";
import { objectsOf, previewSteps } from "../support/preview";
import { recordServices } from "../unit/openstack/all-services";

test("A restore replaces only the pods that hold state", async () => {
  const restore = { point: "latest", rerunJobs: { backup: "latest" } };
  const objects = objectsOf(await previewSteps("aio", { "genestack:restore": restore }));
  const restarted = objects
    .filter(
      ({ object }) => object.spec?.template?.metadata?.annotations?.["genestack.io/restore"] === "latest",
    )
    .map(({ object }) => object.metadata.name);
  assert.deepEqual(restarted.sort(), [
    "barbican-api",
    "cinder-backup",
    "cinder-scheduler",
    "cinder-volume-files",
    "heat-engine",
    "neutron-api",
    "nova-compute",
    "nova-conductor",
    "nova-scheduler",
  ]);
});

function helmTemplate({ path, release_name, namespace, values }) {
  const flags = ["--namespace", namespace, "--kube-version", DEFAULT_KUBE_VERSION, "--values", "-"];
  const options = { input: JSON.stringify(values), encoding: "utf8", maxBuffer: Infinity } as const;
  const text = execFileSync("helm", ["template", release_name, path, ...flags], options);
  return parseAllDocuments(text).flatMap((document) => document.toJS() ?? []);
}

/** On a mock engine, because a preview does not know the passwords' versions, which include the restore. */
async function jobsAfter(restore: string) {
  const backups = { ready: [], restoreOf: () => restore, jobsRestoreOf: () => restore };
  const { recording } = await recordServices({
    render: helmTemplate,
    backups: backups as unknown as Backups,
  });
  return recording.registrations.map(({ inputs }) => inputs).filter(({ kind }) => kind === "Job");
}

test("A restore of an older backup reruns every Job, except those that write only Secrets or OVN's databases", async () => {
  const [first, second] = [await jobsAfter("first"), await jobsAfter("second")];
  const unchanged = first
    .filter((job) => second.some((other) => isDeepStrictEqual(job, other)))
    .map(
      ({ metadata: { labels } }) =>
        `${labels["app.kubernetes.io/name"]}-${labels["app.kubernetes.io/component"]}`,
    );
  assert.deepEqual(unchanged.sort(), [
    "barbican-kek",
    "heat-encryption",
    "nova-create-node-ca",
    "nova-node-certificates",
    "octavia-certificates",
    "ovn-create-node-ca",
    "ovn-identity",
    "ovn-init",
    "ovn-schema",
  ]);
});
