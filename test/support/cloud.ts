import { cpSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import { stackYaml } from "../../cli/update/stack-file";
import { rootSql } from "../../components/live/sql";
import { connect } from "../../lib/kube/client";
import { attempt, run, type RunResult } from "../../lib/run";
import { assertCheckAgrees } from "./check-agrees";
import { type Overlay, project } from "./preview";
import { stackFolder } from "./stack-copy";

/*
 * The running cloud, over the interfaces that its users have. The environment of the tests is that of
 * `.genestack/env`, so the commands need nothing more.
 */

export const namespace = "openstack";

export const kubectl = (...args: string[]): Promise<string> => run("kubectl", args, { timeout: 120 });

export const kubectlJson = async <T = any>(...args: string[]): Promise<T> =>
  JSON.parse(await kubectl(...args, "-o", "json")) as T;

/**
 * Starts a Job from a CronJob's template. Not `kubectl create job --from`: the CronJob would own that Job, and delete it
 * as soon as a scheduled one has finished.
 */
export async function startJob(cronJob: string, name: string, inNamespace = namespace): Promise<void> {
  const { spec } = await kubectlJson("get", "cronjob", "-n", inNamespace, cronJob);
  const metadata = { name, namespace: inNamespace };
  const job = { apiVersion: "batch/v1", kind: "Job", metadata, spec: spec.jobTemplate.spec };
  await run("kubectl", ["create", "--filename=-"], { input: JSON.stringify(job), timeout: 120 });
}

/** Makes every node a compute and network node. */
export const labelComputeNodes = (): Promise<string> =>
  kubectl("label", "nodes", "--all", "openstack-compute-node=enabled", "openstack-network-node=enabled");

/** The OpenStack client; `--format json` is added and parsed. */
export const openstack = async <T = any>(...args: string[]): Promise<T> => {
  const text = await run("openstack", [...args, "--format", "json"], { timeout: 300 });
  return JSON.parse(text || "null") as T;
};

/** Public URLs of the services. */
export const endpoints = async (stack = "aio"): Promise<Record<string, string>> =>
  JSON.parse(
    await run("pulumi", ["stack", "output", "endpoints", "--json", "--stack", stack], { cwd: project }),
  );

/** Uploads a file as a raw image. */
export const createImage = (name: string, file: string) =>
  openstack("image", "create", "--disk-format", "raw", "--container-format", "bare", "--file", file, name);

export function createSecret(name: string, stringData: object): Promise<string> {
  const object = { apiVersion: "v1", kind: "Secret", metadata: { name, namespace }, stringData };
  return run("kubectl", ["create", "--filename=-"], { input: JSON.stringify(object) });
}

/** The values of a Secret of the cloud. */
export async function secret(name: string): Promise<Record<string, string>> {
  const { data } = await kubectlJson<{ data: Record<string, string> }>(
    "get",
    "secret",
    name,
    "-n",
    namespace,
  );
  return Object.fromEntries(
    Object.entries(data).map(([key, value]) => [key, Buffer.from(value, "base64").toString()]),
  );
}

/** Runs SQL as a user of the database; the password goes through the standard input. */
export function mariadb(user: string, password: string, sql: string): Promise<RunResult> {
  const script = `read -r MYSQL_PWD; export MYSQL_PWD; exec mariadb --user=${user} --host=127.0.0.1 --skip-column-names --execute='${sql}'`;
  const exec = ["exec", "-i", "-n", namespace, "database-0", "-c", "mariadb", "--", "sh", "-c", script];
  return attempt("kubectl", exec, { input: `${password}\n`, timeout: 60 });
}

/** Runs SQL as root. */
export const sql = (statement: string): Promise<string> => rootSql(connect(), statement, { timeout: 60 });

/** A pulumi command, with settings beside those of the stack's file; the file itself stays as it is. */
export async function pulumi(
  args: string[],
  overlay: Overlay = {},
  stack = "aio",
  line?: (text: string) => void,
): Promise<RunResult> {
  const folder = join(project, ".genestack", "test");
  mkdirSync(folder, { recursive: true });
  const config = join(folder, `Pulumi.${stack}.yaml`);
  cpSync(join(stackFolder, `Pulumi.${stack}.yaml`), config);
  const file = parse(readFileSync(config, "utf8")) as { config: Overlay };
  writeFileSync(config, stackYaml({ ...file, config: { ...file.config, ...overlay } }));
  const all = [...args, "--stack", stack, "--config-file", config, "--non-interactive"];
  const result = await attempt("pulumi", all, { cwd: project, timeout: 900, line });
  await assertCheckAgrees(result, config, stack);
  return result;
}

/** `pulumi up` that must succeed; gives the counts of its changes, such as {same: 180, update: 1}. */
export async function up(overlay: Overlay = {}, stack = "aio"): Promise<Record<string, number>> {
  const result = await pulumi(["up", "--yes", "--skip-preview"], overlay, stack);
  if (result.code !== 0) throw new Error(`pulumi up failed:\n${result.stdout}\n${result.stderr}`);
  return changes(result.stdout);
}

/**
 * The summary at the end of what pulumi prints: lines such as `    ~ 1 updated`, `    183 unchanged`, and
 * `    16 changes. 184 unchanged`.
 */
export function changes(text: string): Record<string, number> {
  const summary = text.slice(text.lastIndexOf("Resources:"));
  return Object.fromEntries(
    [
      ...summary.matchAll(
        /^\s+(?:[-+~]+ ?|\d+ changes\. )?(\d+) (created|updated|replaced|deleted|unchanged|to \w+)/gm,
      ),
    ].map(([, count, verb]) => [verb!, Number(count)]),
  );
}

export const make = (...args: string[]): Promise<RunResult> =>
  attempt("make", ["--no-print-directory", ...args], { cwd: project, timeout: 3600 });

/**
 * Revisions of a service's pods, as `<component> <hash>`: what is rolled has another one, what the autoscaler adds or
 * takes away has not.
 */
export async function revisions(service: string): Promise<string[]> {
  const { items } = await kubectlJson<{ items: any[] }>(
    ...["get", "pods", "-n", namespace, "-l", `app.kubernetes.io/name=${service}`],
  );
  const running = items.filter(
    ({ metadata, status }) => !metadata.deletionTimestamp && status.phase === "Running",
  );
  const found = running.flatMap(({ metadata: { labels } }) => {
    const hash = labels["pod-template-hash"] ?? labels["controller-revision-hash"];
    // Jobs have none.
    return hash ? [`${labels["app.kubernetes.io/component"]} ${hash}`] : [];
  });
  return [...new Set(found)].sort();
}

/** Repeats `check` until it returns a value, at most `seconds` long. */
export async function eventually<T>(what: string, seconds: number, check: () => Promise<T>): Promise<T> {
  const end = Date.now() + seconds * 1000;
  let last: unknown;
  for (;;) {
    try {
      const value = await check();
      if (value) return value;
    } catch (error) {
      last = error;
    }
    if (Date.now() > end)
      throw new Error(`${what}: not within ${seconds} s${last ? `; last error: ${String(last)}` : ""}`);
    // A call of the client takes seconds of a processor from what is waited for.
    await new Promise((done) => setTimeout(done, seconds < 300 ? 2000 : 10_000));
  }
}
