import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, beforeEach } from "node:test";
import { parse, stringify } from "yaml";
import type { PulumiUpdate } from "../../../cli/updates";
import { project } from "../../../lib/paths";

/* A Pulumi project in a temporary folder, with stubs of kubectl and pulumi that log their calls and answer from files. */

export const folder = mkdtempSync(join(tmpdir(), "genestack-stubs-"));

export const give = (name: string, content: unknown): void =>
  writeFileSync(join(folder, name), typeof content === "string" ? content : JSON.stringify(content));
export const giveLines = (...backups: object[]): void =>
  give("logs", backups.map((one) => `${JSON.stringify(one)}\n`).join(""));
export const calls = (): string => readFileSync(join(folder, "calls"), "utf8");
export const stackFile = (stack = "base"): string => join(folder, `Pulumi.${stack}.yaml`);
export const settings = (stack = "base"): Record<string, any> =>
  parse(readFileSync(stackFile(stack), "utf8")).config;

export function writeStack(config: Record<string, unknown>, stack = "base"): void {
  const entries = Object.entries(config).map(([key, value]) => [`genestack:${key}`, value]);
  writeFileSync(stackFile(stack), stringify({ config: Object.fromEntries(entries) }));
}

export const update = (config: Record<string, unknown>): PulumiUpdate => ({
  version: 0,
  kind: "update",
  startTime: "2026-12-22T09:00:00.000Z",
  result: "succeeded",
  environment: {},
  config: Object.fromEntries(
    Object.entries(config).map(([key, value]) => [
      `genestack:${key}`,
      typeof value === "object"
        ? { value: JSON.stringify(value), objectValue: value, secret: false }
        : { value: String(value), secret: false },
    ]),
  ),
});

export const point = {
  name: "20261222T011500Z",
  cloud: "cloud.example.org",
  why: "on schedule",
  releases: {},
  databases: { keystone: 2_000_000, nova: 5_000_000 },
};

const pod = {
  initContainers: [{ command: ["bash", "/programs/dump-databases.sh", "/var/lib/backup", "--host=db"] }],
  containers: [{ command: ["python", "restore_points.py", "save", "/var/lib/backup", "on schedule"] }],
};
export const cronJob = {
  metadata: { name: "backup-points" },
  spec: { jobTemplate: { spec: { template: { spec: pod } } } },
};

export const keystonePod = {
  metadata: { labels: { "app.kubernetes.io/name": "keystone", "app.kubernetes.io/component": "api" } },
  spec: { containers: [] },
  status: { phase: "Running" },
};

const cloud = "urn:pulumi:base::genestack::genestack:index:Cloud";
export const state = {
  deployment: {
    secrets_providers: { type: "passphrase" },
    resources: [
      {
        urn: `${cloud}::cloud`,
        type: "genestack:index:Cloud",
        outputs: { binding: { cluster: "cluster-1" } },
      },
      {
        urn: `${cloud}$kubernetes:core/v1:Namespace::openstack`,
        type: "kubernetes:core/v1:Namespace",
        outputs: { metadata: { uid: "namespace-1" } },
      },
    ],
  },
};

export const config = { footprint: "aio", domain: "192.0.2.1" };

const kubectl = `[ "$1 $2" = "--context=dfw --namespace=openstack" ] && shift 2 || [ "$1" = config ] || { echo "no --context" >&2; exit 1; }
case "$*" in
  "get lease"*) exec sed "s/RENEWED/$$/" lease ;;
  "get configmap "*) exec cat record ;;
  "apply "*) exec cat >record ;;
  "delete configmap"*) exec true >record ;;
  "replace "*|"patch lease"*) printf '%s %s\\n' "$*" "$(cat)" >>locks; exit ;;
esac
echo "kubectl $*" >>calls
. ./fault
case "$*" in
  "config view"*) echo dfw ;;
  "get namespaces"*) cat identity ;;
  "get deployments,statefulsets,daemonsets --output=json"*|"get deployments,statefulsets --namespace=openstack "*) cat health ;;
  "get daemonsets"*|"get deployments,statefulsets --namespace="*) echo '{"items": []}' ;;
  "get deployments"*) cat workloads ;;
  *backup-direct-restore*) cat template ;;
  "get statefulsets"*) echo statefulset.apps/nova-conductor ;;
  "rollout status"*) . ./rollout ;;
  "get pods"*"--output=json") cat pods ;;
  "get cronjobs --selector"*|"get configmaps --selector"*|"get databases"*) echo '{"items": []}' ;;
  "get cronjob"*) cat cronjob ;;
  "get configmaps"*) ;;
  "get jobs"*) cat jobs ;;
  create*)
    # As a whole line, because a concurrent call may log next.
    job=$(cat)
    printf '%s\\n' "$job" >>calls
    case "$job" in
      *findings.sh*|*review-restore*|*'"swapped"'*) echo job.batch/findings ;;
      *count-rows*) echo job.batch/rows ;;
      *schema-versions*) echo job.batch/versions ;;
      *) echo job.batch/backup-by-hand-1 ;;
    esac ;;
  *"--output=json") cat status ;;
  *job.batch/findings*--all-containers*) cat findings ;;
  *job.batch/rows*--all-containers*) cat rows ;;
  *job.batch/versions*--all-containers*) cat versions ;;
  logs*) cat logs ;;
esac`;

const pulumi = `echo "pulumi $*" >>calls
case "$*" in
  "stack ls"*) cat stacks ;;
  "stack export"*) [ -s state ] || { echo "error: no stack named 'base' found" >&2; exit 255; }; cat state ;;
  "stack history"*) cat history ;;
  "stack init"*) echo "encryptionsalt: new" >>Pulumi.base.yaml ;;
  preview*) cat preview; ! grep -q '"error"' preview ;;
  up*) cp Pulumi.base.yaml deployed; . ./up ;;
esac`;

/** Each test starts with a deployed stack `base`, on its own cluster, with one backup. */
export function useStubs(): void {
  for (const [name, script] of Object.entries({ kubectl, pulumi }))
    writeFileSync(join(folder, name), `#!/bin/sh\ncd "${folder}"\n${script}\n`, {
      mode: 0o755,
    });
  copyFileSync(join(project, "Pulumi.yaml"), join(folder, "Pulumi.yaml"));
  process.env.PATH = `${folder}:${process.env.PATH}`;
  process.env.PULUMI_CONFIG_PASSPHRASE = "test";
  delete process.env.PULUMI_CONFIG_PASSPHRASE_FILE;
  delete process.env.GENESTACK_OVERLAY;
  after(() => rmSync(folder, { recursive: true }));
  beforeEach(() => {
    process.chdir(folder);
    writeStack(config);
    giveLines(point);
    const answers = {
      calls: "",
      locks: "",
      lease: { metadata: { resourceVersion: "1" }, spec: {} },
      record: "",
      findings: "",
      rows: "",
      versions: "",
      template: "",
      up: "",
      rollout: "",
      fault: "",
      identity: "cluster-1 namespace-1",
      workloads: "deployment.apps/keystone-api",
      pods: { items: [keystonePod] },
      cronjob: cronJob,
      status: { status: { conditions: [{ type: "Complete", status: "True" }] } },
      stacks: [{ name: "base", current: false, resourceCount: 500 }],
      state,
      history: [update(config)],
      preview: {},
    };
    for (const [name, answer] of Object.entries(answers)) give(name, answer);
  });
}
