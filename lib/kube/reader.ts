import { parseArgs } from "node:util";
import { connect, type Kubectl, namespace, timeoutOf } from "./client";
import { pinnedContext, withContext } from "./context";
import { noAnswer } from "./error";
import type { KubeObject } from "./objects";
import { type Get, proxyTo } from "./proxy";

/** The flags of `kubectl get` that a request can express. */
const options = {
  raw: { type: "string" },
  output: { type: "string" },
  namespace: { type: "string", default: namespace },
  "all-namespaces": { type: "boolean" },
  selector: { type: "string" },
  "field-selector": { type: "string" },
  "ignore-not-found": { type: "boolean" },
  "show-managed-fields": { type: "boolean" },
} as const;

/** A kind as the API server serves it. */
interface Resource {
  /** Those that kubectl accepts for it. */
  names: string[];
  plural: string;
  apiVersion: string;
  kind: string;
  isNamespaced: boolean;
}

/**
 * A client for many reads. It answers `get --raw` and `get --output=json` over one connection, where each process would start,
 * authenticate and discover anew. kubectl runs all other calls, and repeats a failed one, so that errors are always its own.
 */
export function connectReader(flags: string[] = []): Kubectl {
  const kubectl = connect(flags);
  let get: Get | undefined;
  let resources: Promise<Resource[]> | undefined;
  return async (args, runOptions) => {
    if (args[0] !== "get") return kubectl(args, runOptions);
    const context = await pinnedContext(flags);
    const proxy = (get ??= proxyTo(withContext(flags, context)));
    const timeout = timeoutOf(context, runOptions) ?? 3600;
    const signal = AbortSignal.timeout(timeout * 1000);
    const read: Read = async (path, accept) => {
      const { status, body } = await proxy(path, signal, accept);
      if (status !== 200 && status !== 404) throw new Error(body);
      return status === 200 ? body : undefined;
    };
    const answer = await answerTo(args, read, () => (resources ??= discover(read))).catch(() => {
      if (signal.aborted) throw noAnswer(timeout);
    });
    return answer ?? kubectl(args, runOptions);
  };
}

/** Undefined for a path that does not exist. */
type Read = (path: string, accept?: string) => Promise<string | undefined>;

/** What kubectl would print. Undefined where only kubectl can tell. */
async function answerTo(
  args: string[],
  read: Read,
  resources: () => Promise<Resource[]>,
): Promise<string | undefined> {
  const { values, positionals } = parseArgs({ args, options, allowPositionals: true });
  if (values.raw) return read(values.raw);
  const [, kinds = "", name, ...others] = positionals;
  if (values.output !== "json" || others.length > 0) return undefined;
  const known = await resources();
  const wanted = kinds.split(",").flatMap((kind) => known.find(({ names }) => names.includes(kind)) ?? []);
  if (wanted.length < kinds.split(",").length) return undefined;
  const pathOf = ({ apiVersion, plural, isNamespaced }: Resource): string => {
    const scope = isNamespaced && !values["all-namespaces"] ? `/namespaces/${values.namespace}` : "";
    return `${apiVersion === "v1" ? "/api" : "/apis"}/${apiVersion}${scope}/${plural}`;
  };
  if (name)
    return (await read(`${pathOf(wanted[0]!)}/${name}`)) ?? (values["ignore-not-found"] ? "" : undefined);
  const query = new URLSearchParams({
    labelSelector: values.selector ?? "",
    fieldSelector: values["field-selector"] ?? "",
  });
  const lists = wanted.map(async (resource) => {
    const { items } = JSON.parse((await read(`${pathOf(resource)}?${query}`))!) as { items: KubeObject[] };
    // The items of a built-in kind do not name it.
    return items.map((item) => ({ ...item, apiVersion: resource.apiVersion, kind: resource.kind }));
  });
  return JSON.stringify({ items: (await Promise.all(lists)).flat() });
}

/** An item of an APIGroupDiscoveryList. */
interface Group {
  metadata: { name?: string };
  versions: {
    version: string;
    resources?: {
      resource: string;
      singularResource: string;
      shortNames?: string[];
      scope: string;
      responseKind?: { kind: string };
    }[];
  }[];
}

/** In the server's order of preference. */
async function discover(read: Read): Promise<Resource[]> {
  const accept = "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList";
  const answers = await Promise.all(["/api", "/apis"].map((path) => read(path, accept)));
  const groups = answers.flatMap((answer) => (JSON.parse(answer!) as { items: Group[] }).items);
  return groups.flatMap(({ metadata: { name: group = "" }, versions }) =>
    versions.flatMap(({ version, resources = [] }) =>
      resources.map(({ resource, singularResource, shortNames = [], scope, responseKind }) => ({
        names: [
          resource,
          singularResource,
          ...shortNames,
          `${resource}.${group}`,
          `${responseKind?.kind}.${version}.${group}`,
        ],
        plural: resource,
        apiVersion: group ? `${group}/${version}` : version,
        kind: responseKind?.kind ?? "",
        isNamespaced: scope === "Namespaced",
      })),
    ),
  );
}
