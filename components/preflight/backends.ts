import { messageOf } from "../../lib/error";
import type { Kubectl } from "../../lib/kubectl";
import { parseIni } from "../../releases/catalogue/ini";
import type { KubeObject } from "../chart";
import type { BackendFacts, EnabledBackend } from "../service/backend-facts";
import type { Finding } from "./finding";
import { queryIn } from "./query";
import { items } from "./read";

/** On the running API's Deployment, so that it also works for a rollback, which deploys an earlier stack file. */
const ABANDON = "genestack.io/abandon";

/**
 * Backends that an update would remove or replace while they are in use. It compares the running API's configuration
 * with the rendered one, so that options and patches count too.
 */
export async function backendFindings(
  service: string,
  facts: BackendFacts,
  rendered: KubeObject[],
  kubectl: Kubectl,
): Promise<Finding[]> {
  const api = `${service}-api`;
  const selector = `--selector=app.kubernetes.io/name=${service}`;
  const running = await items(kubectl, "deployments,configmaps", "--namespace=openstack", selector);
  const abandoned = deploymentIn(running, api)?.metadata.annotations?.[ABANDON]?.split(",") ?? [];
  const next = enabledBackends(rendered, api, facts);
  const removed = enabledBackends(running, api, facts)
    .filter((current) => !next.some((backend) => facts.succeeds(current, backend)))
    .map(({ name }) => name)
    .filter((name) => !abandoned.includes(name));
  if (removed.length === 0) return [];

  const contents = await contentsOf(removed, api, facts, kubectl);
  const names = [...abandoned, ...contents.keys()].join();
  return [...contents].map(([name, content]) => ({
    what: `the update removes or replaces ${service}'s ${facts.noun} ${name}, ${content}`,
    remedy:
      `keep it (see genestack:${service}.${facts.setting}), or move or delete its ${facts.resources} first. ` +
      `To abandon them: kubectl annotate --overwrite -n openstack deployment/${api} ${ABANDON}=${names}`,
    blocks: "every update",
  }));
}

/** Backend -> what it has, for those that are not known to be empty. */
async function contentsOf(
  backends: string[],
  api: string,
  { usage, resources }: BackendFacts,
  kubectl: Kubectl,
): Promise<Map<string, string>> {
  try {
    const rows = await queryIn(kubectl, `deployment/${api}`, "api", usage);
    const used = rows.filter(([name]) => backends.includes(name!));
    return new Map(used.map(([name, count]) => [name!, `which still has ${resources} (${count})`]));
  } catch (error) {
    const reason = messageOf(error).split("\n")[0];
    return new Map(backends.map((name) => [name, `and ${api} cannot count its ${resources} (${reason})`]));
  }
}

const deploymentIn = (objects: KubeObject[], name: string): KubeObject | undefined =>
  objects.find(({ kind, metadata }) => kind === "Deployment" && metadata.name === name);

interface Source {
  configMap?: { name: string };
}

/** Other ConfigMaps have a file of that name too: those of the Jobs, and of earlier updates. */
function mountedFile(objects: KubeObject[], deployment: string, file: string): string | undefined {
  const volumes: (Source & { projected?: { sources: Source[] } })[] =
    deploymentIn(objects, deployment)?.spec.template.spec.volumes ?? [];
  const mounted = volumes
    .flatMap((volume) => volume.projected?.sources ?? volume)
    .map(({ configMap }) => configMap?.name);
  return objects.find(
    ({ kind, metadata, data }) => kind === "ConfigMap" && mounted.includes(metadata.name) && data?.[file],
  )?.data[file];
}

function enabledBackends(
  objects: KubeObject[],
  deployment: string,
  { file, lists }: BackendFacts,
): EnabledBackend[] {
  const { groups } = parseIni(mountedFile(objects, deployment, file) ?? "");
  const optionsOf = (group: string): EnabledBackend["options"] =>
    Object.fromEntries(
      [...(groups.find(({ name }) => name === group)?.options ?? [])].map(([option, values]) => [
        option,
        values.at(-1),
      ]),
    );
  const entries = Object.entries(lists).flatMap(
    ([group, option]) => optionsOf(group)[option]?.replaceAll(/\s/g, "").match(/[^,]+/g) ?? [],
  );
  return entries.map((entry) => {
    const [name = "", type] = entry.split(":");
    return { name, type, options: optionsOf(name) };
  });
}
