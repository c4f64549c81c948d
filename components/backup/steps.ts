import type { Container, PodSpec } from "../../lib/kube/objects";
import { PROGRAMS, pythonCommand } from "../service/program";
import { type Restore, restoreName, workFolder } from "./restore";

/* What the pods of backups and restores run. The stack's Jobs and the Jobs of commands are both built from these requests. */

/** For a pod with the account that reads the databases. */
export type ReadRequest =
  | { action: "save"; why: string }
  /** The backup before an update, or before this restore. */
  | { action: "before"; restore?: Restore }
  | { action: "list" }
  | { action: "count-rows"; since: string }
  | { action: "schema-versions" };

/** For a pod with the administrator's account. */
export type WriteRequest =
  | { action: "restore"; restore: Restore }
  /** Prints the findings that the restore would have. */
  | { action: "review"; restore: Restore }
  /** Prints `swapped` if the restore has replaced the data. */
  | { action: "progress"; restore: Restore }
  /** Freezes `instance:ID` or `volume:ID`, and prints the findings of the last restore. */
  | { action: "freeze"; resources: string[] }
  | { action: "list-frozen"; choices: string[] }
  | { action: "unfreeze"; choices: string[]; except: string[] };

/** `test` restores the newest backup beside the cloud, and needs no account. */
export type BackupRequest = ReadRequest | WriteRequest | { action: "test" };

export interface Servers {
  database: string;
  /** HOST:PORT of each memcached pod. */
  caches: string[];
}

/** One container. The steps of a pod run one after the other, and their names sort in that order. */
export interface Step {
  name: string;
  image: "mariadb" | "openstack";
  command: string[];
}

const python = (name: string, ...args: string[]): Step => ({
  name,
  image: "openstack",
  command: pythonCommand("restore_points.py", ...args),
});

const bash = (name: string, script: string, ...args: string[]): Step => ({
  name,
  image: "mariadb",
  command: ["bash", `${PROGRAMS}/${script}`, ...args],
});

/** Without the last flag, the clients warn each time that they verify no certificate. */
export const readerStep = (name: string, script: string, args: string[], { database }: Servers): Step =>
  bash(name, script, ...args, `--host=${database}`, "--user=backup", "--skip-ssl-verify-server-cert");

export function stepsOf(request: BackupRequest, servers: Servers): Step[] {
  const server = `--host=${servers.database}`;
  const dump = readerStep("dump", "dump-databases.sh", [workFolder], servers);
  switch (request.action) {
    case "save":
      return [dump, python("save", "save", workFolder, request.why)];
    case "before": {
      const { restore } = request;
      const reason = restore ? [restoreName(restore), ...(restore.services ?? [])] : [];
      return [dump, python("save", "before", workFolder, ...reason)];
    }
    case "list":
      return [python("list", "list")];
    case "count-rows":
      return [readerStep("count", "count-rows.sh", [request.since], servers)];
    case "schema-versions":
      return [readerStep("read", "schema-versions.sh", [], servers)];
    case "test":
      return [
        python("fetch", "fetch", "latest", workFolder),
        bash("test", "scratch-server.sh", workFolder, "test-restore.sh"),
      ];
    case "restore":
      return restoreSteps(request.restore, servers);
    case "review": {
      const { point, services = [] } = request.restore;
      return [
        python("fetch", "fetch", point, workFolder, ...services),
        bash("review", "review-restore.sh", server, workFolder, ...services),
      ];
    }
    case "progress":
      return [bash("progress", "restore-state.sh", server, "swapped", restoreName(request.restore))];
    case "freeze":
      return [
        bash("freeze", "freeze-in-use.sh", server, ...request.resources),
        bash("list", "findings.sh", server, "last"),
      ];
    case "list-frozen":
      return [bash("list", "findings.sh", server, "frozen", ...request.choices)];
    case "unfreeze": {
      const except = request.except.map((id) => `--except=${id}`);
      // In the caches, Keystone has the users as disabled and without their roles.
      return [
        python("0-cache", "reach", ...servers.caches),
        bash("1-unfreeze", "findings.sh", server, "unfreeze", ...request.choices, ...except),
        python("2-flush", "flush", ...servers.caches),
      ];
    }
  }
}

/** The first step creates it if the restore has already finished. */
const finishedFile = `${workFolder}/finished`;

const unlessFinished = (step: Step): Step => ({
  ...step,
  command: ["sh", "-c", `[ -e ${finishedFile} ] || exec "$@"`, "sh", ...step.command],
});

function restoreSteps(restore: Restore, { database, caches }: Servers): Step[] {
  const { point, services = [] } = restore;
  const [name, server] = [restoreName(restore), `--host=${database}`];
  const steps = [
    // Otherwise the restore would fail after the swap.
    python("1-cache", "reach", ...caches),
    python("1-fetch", "fetch", point, workFolder, ...services),
    bash("2-load", "restore-databases.sh", server, workFolder, name, ...services),
    python("3-keys", "finish", workFolder, ...caches),
    bash("finish", "restore-state.sh", server, "finish"),
  ];
  return [
    bash("0-check", "restore-state.sh", server, "check", name, finishedFile),
    ...steps.map(unlessFinished),
  ];
}

/** The variables of a request's containers. */
export const variablesOf = (request: BackupRequest): { name: string; value: string }[] =>
  request.action === "restore" || request.action === "review"
    ? [{ name: "AS_IS", value: `${request.restore.asIs ?? false}` }]
    : [];

/** The pod of a CronJob, changed to run a request. The steps keep its images, variables and volumes, and what patches have added stays. */
export function podFor(request: BackupRequest, template: PodSpec): PodSpec {
  const existing = containersIn(template).filter(imageOf);
  const own = variablesOf(request);
  const steps = stepsOf(request, serversIn(existing)).map(({ name, image, command }) => {
    const base = existing.find((container) => imageOf(container) === image)!;
    const kept = (base.env ?? []).filter((variable) => !own.some(({ name }) => name === variable.name));
    // Kubernetes would expand $(NAME).
    const words = command.map((word) => word.replaceAll("$", () => "$$"));
    return { ...base, name, command: words, env: [...kept, ...own] } as Container;
  });
  const addedTo = (containers: Container[] = []): Container[] => containers.filter((one) => !imageOf(one));
  return {
    ...template,
    initContainers: [...addedTo(template.initContainers), ...steps.slice(0, -1)],
    containers: [steps.at(-1)!, ...addedTo(template.containers)],
  };
}

const containersIn = ({ initContainers = [], containers }: PodSpec): Container[] => [
  ...initContainers,
  ...containers,
];

/** Undefined for a container that is no step. */
function imageOf({ command = [] }: Container): Step["image"] | undefined {
  if (command.some((word) => word.endsWith("restore_points.py"))) return "openstack";
  return command.some((word) => word.startsWith(`${PROGRAMS}/`) && word.endsWith(".sh"))
    ? "mariadb"
    : undefined;
}

function serversIn(containers: Container[]): Servers {
  const words = containers.flatMap(({ command }) => command);
  return {
    database: words.find((word) => word.startsWith("--host="))?.slice("--host=".length) ?? "",
    caches: [...new Set(words.filter((word) => /^[\w.-]+:\d+$/.test(word)))],
  };
}

/** Whether the pod of a restore has the safeguards, and with them the scripts of every request. */
export const hasSafeguards = (template: PodSpec): boolean =>
  containersIn(template).some(({ env = [] }) => env.some(({ name }) => name === "AS_IS"));
