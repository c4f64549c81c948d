import { randomUUID } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { PROGRAMS, programText, pythonCommand } from "../components/service/program";
import { messageOf, UserError } from "../lib/error";
import { detached, find, kubectl } from "../lib/kube/client";
import { blockerOf, type Pod } from "../lib/kube/objects";
import { retrySeconds, withRetries } from "../lib/kube/retry";
import { Interrupted } from "./command";

/** A Python script that a command runs inside the cluster. */
export interface ScriptPod {
  /** Also a lock: only one such pod exists at a time. */
  name: string;
  /** Whether a running pod of that name is stopped. Default: the command fails. */
  replacesEarlier?: boolean;
  image: string;
  /** File name -> text. The first one runs, with the path of `input` as its argument. */
  scripts: Record<string, string>;
  input: object;
  env?: object[];
  secrets?: Record<string, { path: string; secret: string }>;
  /** nodeSelector, tolerations and imagePullSecrets. */
  placement: object;
  /** Seconds that it has to clean up after Ctrl-C. */
  gracePeriod: number;
}

/** Scripts of a command's folder, and the API client that they import. */
export const readScripts = (folder: string, files: string[]): ScriptPod["scripts"] => ({
  ...Object.fromEntries(files.map((file) => [file, readFileSync(join(folder, file), "utf8")])),
  "cloud_apis.py": programText("cloud_apis.py"),
});

const signals = ["SIGINT", "SIGTERM"] as const;
const startMinutes = 10;
const owner = randomUUID();

const readPod = (name: string): Promise<Pod | undefined> => find(kubectl, "pods", name, detached);

const deletePod = (name: string, ...flags: string[]): Promise<string> =>
  kubectl(["delete", "pod", name, "--ignore-not-found", ...flags], detached);

/** Another command may have replaced the pod with its own. */
async function readOwnPod(name: string): Promise<Pod | undefined> {
  const pod = await readPod(name);
  return pod?.metadata.annotations?.owner === owner ? pod : undefined;
}

const pollOwnPod = (name: string): Promise<Pod | undefined> =>
  withRetries(() => readOwnPod(name), retrySeconds.status);

/** @param seconds for which to retry */
const deleteOwnPod = (name: string, seconds: number): Promise<void> =>
  withRetries(async () => {
    if (await readOwnPod(name)) await deletePod(name, "--wait=false");
  }, seconds);

const hasEnded = (pod: Pod): boolean => ["Succeeded", "Failed"].includes(pod.status?.phase ?? "");

/** Runs the script, and returns whether it succeeded. Ctrl-C sends it SIGTERM and waits until it has exited. */
export async function runScriptPod(script: ScriptPod, onLine: (line: string) => void): Promise<boolean> {
  const { name } = script;
  await removeEarlierPod(script);
  const created = kubectl(["create", "--filename=-"], {
    ...detached,
    input: JSON.stringify(manifest(script)),
  });
  let isInterrupted = false;
  const interrupt = (): void => {
    isInterrupted = true;
    console.error("Interrupted. Cleaning up; after a second Ctrl-C, that continues in the cluster.");
    created
      .then(() => deleteOwnPod(name, retrySeconds.status))
      .catch((error: unknown) => console.error(messageOf(error)));
  };
  for (const signal of signals) process.once(signal, interrupt);
  try {
    await created;
    const hasSucceeded = await follow(name, onLine).finally(() => deleteOwnPod(name, retrySeconds.cleanup));
    if (isInterrupted) throw new Interrupted("interrupted");
    return hasSucceeded;
  } finally {
    for (const signal of signals) process.off(signal, interrupt);
  }
}

async function removeEarlierPod({ name, replacesEarlier }: ScriptPod): Promise<void> {
  const pod = await readPod(name);
  if (!pod) return;
  if (!hasEnded(pod) && !replacesEarlier)
    throw new UserError("this command is already running", {
      remedy: `wait for it, or stop it: kubectl delete pod ${name} -n openstack`,
    });
  await deletePod(name);
}

/** Reconnects if a load balancer closes the idle log stream, or the API server restarts. */
async function follow(name: string, onLine: (line: string) => void): Promise<boolean> {
  let reported = 0;
  const readLog = (): Promise<string> => {
    let index = 0;
    const line = (text: string): void => {
      if (++index <= reported) return;
      reported = index;
      onLine(text);
    };
    return kubectl(["logs", name, "--follow"], { ...detached, line, timeout: undefined });
  };
  for (let pod = await started(name); pod; pod = await pollOwnPod(name)) {
    if (hasEnded(pod) && !pod.metadata.deletionTimestamp) {
      await withRetries(readLog, retrySeconds.logs);
      return pod.status?.phase === "Succeeded";
    }
    await readLog().catch(() => undefined);
    await sleep(1000);
  }
  return false;
}

/** Undefined if the pod was deleted first. */
async function started(name: string): Promise<Pod | undefined> {
  const deadline = Date.now() + startMinutes * 60_000;
  for (;;) {
    const pod = await pollOwnPod(name);
    if (pod?.status?.phase !== "Pending") return pod;
    const { reason = "Pending", message = "" } = blockerOf(pod) ?? {};
    // A node may become free.
    if (!["Pending", "Unschedulable"].includes(reason) || Date.now() > deadline)
      throw new UserError(`the pod ${name} cannot start`, { why: `${reason} ${message}` });
    await sleep(1000);
  }
}

/** The files are annotations of the pod, so there is no second object to clean up. */
function manifest({
  name,
  image,
  scripts,
  input,
  env,
  secrets = {},
  placement,
  gracePeriod,
}: ScriptPod): object {
  const files = { ...scripts, "input.json": JSON.stringify(input) };
  const items = Object.keys(files).map((path) => ({
    path,
    fieldRef: { fieldPath: `metadata.annotations['${path}']` },
  }));
  const container = {
    name: "script",
    image,
    command: pythonCommand(Object.keys(scripts)[0]!, `${PROGRAMS}/input.json`),
    env,
    volumeMounts: [
      { name: "programs", mountPath: PROGRAMS },
      { name: "tmp", mountPath: "/tmp" },
      ...Object.entries(secrets).map(([name, { path }]) => ({ name, mountPath: path })),
    ],
    resources: { requests: { cpu: "10m", memory: "64Mi" }, limits: { memory: "512Mi" } },
    securityContext: {
      allowPrivilegeEscalation: false,
      capabilities: { drop: ["ALL"] },
      readOnlyRootFilesystem: true,
    },
  };
  return {
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name, annotations: { ...files, owner } },
    spec: {
      ...placement,
      restartPolicy: "Never",
      terminationGracePeriodSeconds: gracePeriod,
      automountServiceAccountToken: false,
      enableServiceLinks: false,
      securityContext: { runAsNonRoot: true, runAsUser: 42424, seccompProfile: { type: "RuntimeDefault" } },
      containers: [container],
      volumes: [
        { name: "programs", downwardAPI: { items } },
        { name: "tmp", emptyDir: {} },
        ...Object.entries(secrets).map(([name, { secret }]) => ({ name, secret: { secretName: secret } })),
      ],
    },
  };
}
