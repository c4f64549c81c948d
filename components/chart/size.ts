import { UserError } from "../../lib/error";
import { describe, type KubeObject } from "./object";

const bytesOf = (texts: unknown[]): number =>
  texts.reduce<number>((sum, text) => sum + Buffer.byteLength(String(text)), 0);

const decodedBytesOf = (data?: Record<string, string>): number =>
  Object.values(data ?? {}).reduce((sum, text) => sum + Buffer.byteLength(String(text), "base64"), 0);

/** What the API server limits (MaxSecretSize, TotalAnnotationSizeLimitB), and etcd's default for a request. */
const limits: { what: string; kib: number; bytesIn: (object: KubeObject) => number }[] = [
  {
    what: "data",
    kib: 1024,
    bytesIn: ({ kind, data, binaryData, stringData }) => {
      if (kind === "ConfigMap") return bytesOf(Object.values(data ?? {})) + decodedBytesOf(binaryData);
      return kind === "Secret" ? bytesOf(Object.values(stringData ?? {})) + decodedBytesOf(data) : 0;
    },
  },
  {
    what: "annotations",
    kib: 256,
    bytesIn: ({ metadata }) => bytesOf(Object.entries(metadata.annotations ?? {}).flat()),
  },
  {
    what: "content",
    kib: 1536,
    // Built-in kinds with data are stored without the escapes of JSON.
    bytesIn: (object) => (object.data || object.stringData ? 0 : bytesOf([JSON.stringify(object)])),
  },
];

/** The update would fail halfway, and a preview without a cluster would not say so. */
export function refuseOversized(object: KubeObject): void {
  for (const { what, kib, bytesIn } of limits) {
    const bytes = bytesIn(object);
    if (bytes > kib * 1024)
      throw new UserError(`${describe(object)} has ${Math.ceil(bytes / 1024)} KiB of ${what}`, {
        why: `Kubernetes accepts ${kib} KiB`,
        remedy: "shorten the settings or patches that fill it",
      });
  }
}
