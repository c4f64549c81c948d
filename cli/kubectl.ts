import { setTimeout as sleep } from "node:timers/promises";
import type { KubeObject } from "../components/chart/object";
import { messageOf } from "../lib/error";
import { runKubectl } from "../lib/kube-context";
import type { RunOptions } from "../lib/run";

export const namespace = "openstack";

/** A user's kuberc can make `kubectl delete` ask. Without an answer it deletes nothing, and exits with 0. */
export const noPrompt = "--interactive=false";

/** Runs kubectl in the cloud's namespace. */
export function kubectl(args: string[], options: RunOptions = {}): Promise<string> {
  const flags = [`--namespace=${namespace}`, ...(args[0] === "delete" ? [noPrompt] : [])];
  return runKubectl([...args, ...flags], { timeout: 60, ...options });
}

/** What `kubectl get` lists there. */
export const list = async (...args: string[]): Promise<KubeObject[]> =>
  (JSON.parse(await kubectl(["get", ...args, "--output=json"])) as { items: KubeObject[] }).items;

/** Keeps the terminal's signals, SIGINT and SIGHUP, from kubectl. */
export const detached = { timeout: 60, finishes: true };

/** Giving up on the status of a Job or pod deletes it, so that limit outlasts a restart of the API server. */
export const retrySeconds = { status: 300, logs: 30, cleanup: 30 };

/** Repeats idempotent kubectl calls until they succeed, the API server refuses them, or `seconds` have passed. */
export async function withRetries<T>(
  work: () => Promise<T>,
  seconds: number,
  signal?: AbortSignal,
): Promise<T> {
  const deadline = Date.now() + seconds * 1000;
  for (let isFirst = true; ; isFirst = false) {
    signal?.throwIfAborted();
    try {
      return await work();
    } catch (error) {
      signal?.throwIfAborted();
      if (Date.now() > deadline || /\((Forbidden|NotFound)\)/.test(messageOf(error))) throw error;
      if (isFirst) console.error(`warning: ${messageOf(error)}\nRetrying for up to ${seconds} s...`);
      await sleep(1000);
    }
  }
}
