import { UserError } from "../../lib/error";
import type { KubeObject } from "../chart";
import { describe, groupOf } from "../chart/object";
import { bytesOf, splitImage } from "./resources";

const ALLOW_DOWNGRADE = "genestack.io/allow-downgrade";

/** A change that no server or volume can follow once it is there. */
interface Impossible {
  change: string;
  why: string;
  remedy: string;
}

type Spec = KubeObject["spec"];
type Metadata = KubeObject["metadata"];

/** Volumes that cannot grow: the names of their claims, each with that of its StorageClass. */
export type FixedVolumes = Record<string, string>;

interface Kind {
  /** What is impossible between the specification that was applied last and the next one. */
  changes?: (before: Spec, after: Spec, metadata: Metadata) => Impossible[];
  volumes?: {
    /** Size of each volume. */
    size: (spec: Spec) => string;
    /** Claim of the first volume of the object with this name. */
    claim: (name: string) => string;
  };
}

/** Of `group/kind`. */
const kinds: Record<string, Kind> = {
  "/PersistentVolumeClaim": {
    volumes: { size: (spec) => spec.resources?.requests?.storage, claim: (name) => name },
  },
  "apps/StatefulSet": {
    changes: (before, after, { name }) =>
      ["ovn-nb", "ovn-sb"].includes(name) ? smallerOvnCluster(before.replicas, after.replicas) : [],
  },
  "k8s.mariadb.com/MariaDB": {
    changes: (before, after, metadata) => [
      ...oneOrSeveral(before.replicas, after.replicas),
      ...otherClass(before.storage?.storageClassName, after.storage?.storageClassName),
      ...downgrade(before.image, after.image, metadata, "genestack:database"),
    ],
    volumes: { size: ({ storage }) => storage?.size, claim: (name) => `storage-${name}-0` },
  },
  "rabbitmq.com/RabbitmqCluster": {
    changes: (before, after, metadata) => [
      ...fewerBrokers(before.replicas, after.replicas),
      ...otherClass(before.persistence?.storageClassName, after.persistence?.storageClassName),
      ...downgrade(before.image, after.image, metadata, "genestack:queue"),
    ],
    volumes: {
      size: ({ persistence }) => persistence?.storage,
      claim: (name) => `persistence-${name}-server-0`,
    },
  },
};

/** @param fixed StorageClass of the volumes, if it does not let them grow */
function otherSize(before: string, after: string, fixed: string | undefined): Impossible[] {
  const change = `cannot resize volumes from ${before} to ${after}`;
  if (bytesOf(after) < bytesOf(before))
    return [{ change, why: "Kubernetes can only expand them", remedy: `set the size to ${before} or more` }];
  // The operators take their servers apart before they find out that a volume stays as it is.
  if (bytesOf(after) > bytesOf(before) && fixed !== undefined)
    return [
      {
        change,
        why: `StorageClass ${fixed} does not allow volume expansion`,
        remedy: `set the size to ${before}, or set allowVolumeExpansion on the StorageClass if its driver supports it`,
      },
    ];
  return [];
}

function otherClass(before = "", after = ""): Impossible[] {
  if (before === after) return [];
  return [
    {
      change: `cannot move volumes from ${className(before)} to ${className(after)}`,
      why: "a volume's StorageClass is immutable",
      remedy: `set genestack:storageClass to ${JSON.stringify(before)}`,
    },
  ];
}

const className = (name: string) => (name ? `StorageClass ${name}` : "the default StorageClass");

function oneOrSeveral(before: number, after: number): Impossible[] {
  if (before > 1 === after > 1) return [];
  return [
    {
      change: `cannot change from ${servers(before)} to ${servers(after)}`,
      why: "Galera and standalone MariaDB use different data directories, so the database would start empty",
      remedy:
        `set genestack:database.replicas to ${before}, ` +
        "or move the data as described in docs/operate/database.md",
    },
  ];
}

const servers = (count: number) => (count === 1 ? "one MariaDB node" : `${count} MariaDB nodes`);

function fewerBrokers(before: number, after: number): Impossible[] {
  if (after >= before) return [];
  return [
    {
      change: `cannot scale down from ${before} to ${after} RabbitMQ nodes`,
      why: "the removed nodes hold queue replicas, and the operator does not support it",
      remedy: `set genestack:queue.replicas to ${before} or more`,
    },
  ];
}

/** A single replica converts its database to a standalone one, which has no members. */
function smallerOvnCluster(before: number, after: number): Impossible[] {
  if (after >= before || after <= 1) return [];
  return [
    {
      change: `cannot scale down from ${before} to ${after} OVN database replicas`,
      why: "the removed replicas would stay Raft members, and count towards the quorum",
      remedy: `set genestack:neutron.ovn.servers to 1 for one update, and then to ${after}`,
    },
  ];
}

/** MAJOR.MINOR of an image's tag. Tags such as `latest` or `2025.1` name no series of the server. */
const seriesOf = (image = ""): string | undefined => /^\d{1,2}\.\d+/.exec(splitImage(image).tag)?.[0];

function downgrade(before: string, after: string, { annotations }: Metadata, settings: string): Impossible[] {
  const [from, to] = [before, after].map(seriesOf);
  if (!from || !to || to.localeCompare(from, "en", { numeric: true }) >= 0) return [];
  if (annotations?.[ALLOW_DOWNGRADE] === "true") return [];
  return [
    {
      change: `cannot downgrade from ${from} to ${to}`,
      why: "an older release series may not start on the data of a newer one",
      remedy:
        `keep spec.image at ${before} in ${settings}.patches. ` +
        `If ${from} never started, patch in the annotation ${ALLOW_DOWNGRADE}: "true" for one update`,
    },
  ];
}

/** Why the object `before` cannot become `after`. Empty if it can. */
export function impossibleChanges(
  before: KubeObject,
  after: KubeObject,
  fixed: FixedVolumes = {},
): Impossible[] {
  const { changes, volumes } = kinds[kindOf(after)] ?? {};
  const { name } = after.metadata;
  return [
    ...(changes?.(before.spec, after.spec, after.metadata) ?? []),
    ...(volumes
      ? otherSize(volumes.size(before.spec), volumes.size(after.spec), fixed[volumes.claim(name)])
      : []),
  ];
}

/** Refuses an object that the one which is there cannot become. */
export function checkChange(before: KubeObject, after: KubeObject, fixed: FixedVolumes = {}): void {
  const found = impossibleChanges(before, after, fixed);
  if (found.length === 0) return;
  const lines = found.map(({ change, why, remedy }) => `${change}: ${why}\n    fix: ${remedy}`);
  throw new UserError(`this change of ${describe(after)} is not possible`, {
    why: `\n  - ${lines.join("\n  - ")}`,
  });
}

const kindOf = (object: { apiVersion: string; kind: string }) => `${groupOf(object)}/${object.kind}`;

/** Whether some changes of such an object are impossible. */
export const hasLimits = (object: KubeObject): boolean => kindOf(object) in kinds;
