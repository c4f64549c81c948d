import { programText } from "./program";
import type { PodValues } from "./values";

/** Seconds. Longer than a network plugin takes to admit a new pod, and than a database failover. */
const deadline = 120;

/** Inlined without its comments: a ConfigMap per Job would lengthen every update. */
const script = programText("await-connections.sh").replace(/^#.*\n/gm, "");

/** Init containers run in the order of their names, so this one is first. */
const name = "await-connections";

const command = (seconds: number, targets: string[]): string[] => [
  "bash",
  "-c",
  script,
  name,
  `${seconds}`,
  ...targets,
];

/** Whether a container only waits. It has its pod's environment, but logs in nowhere. */
export const onlyWaits = ({ command = [] }: { command?: string[] }): boolean => command[2] === script;

/** Waits for a service that may be installed later in the same update. After ten minutes it says so, and is restarted. */
export const untilListening = (host: string, port: number): string[] => command(600, [`${host}:${port}`]);

/** The chart's default user. */
const unprivileged = { user: 42424 };

/**
 * Adds an init container that waits until every target accepts a connection. Network plugins admit a new pod only after a
 * delay, and a Job's next attempt is a new pod that is refused again, so the retry has to happen inside the pod.
 *
 * @param targets `host:port`, or several joined by commas, of which one must accept
 * @param image an image with bash, for a pod that names an image of its own
 */
export function awaitConnections<Pod extends PodValues>(pod: Pod, targets: string[], image?: string): Pod {
  if (targets.length === 0) return pod;
  const container = {
    command: command(deadline, targets),
    ...(pod.image && image ? { image } : {}),
    ...(pod.privileges ? { privileges: unprivileged } : {}),
  };
  return { ...pod, init: { [name]: container, ...pod.init } };
}

/** The target for an OVN database, given its connection string: `ssl:ovn-nb-0.openstack.svc:6641,...` */
export const ovnTarget = (connection: string): string => connection.replaceAll("ssl:", "");
