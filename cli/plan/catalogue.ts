import { type KubeObject, podSpec, lastingName } from "../../components/chart/object";
import type { Change } from "./changes";

/** Where clients find a service. */
interface Entry {
  name: string;
  region: string;
  url: string;
}

/** A change of Keystone's catalogue that clients have to follow. */
export interface CatalogueChange {
  /** `region`, or the name of the service whose public URL changes. */
  what: string;
  from: string;
  to: string;
}

export function catalogueChangesIn({ before, after }: Required<Change>): CatalogueChange[] {
  const old = entriesOf(before);
  return entriesOf(after)
    .flatMap(({ name, region, url }) => {
      const was = old.find((entry) => entry.name === name);
      if (!was) return [];
      return [
        { what: "region", from: was.region, to: region },
        { what: name, from: was.url, to: url },
      ];
    })
    .filter(({ from, to }) => from !== to);
}

/** Keystone enters itself by its bootstrap, and each other service by the file of its registration. */
function entriesOf(object: KubeObject): Entry[] {
  if (object.kind === "Job" && lastingName(object) === "keystone-bootstrap") return [bootstrapEntry(object)];
  const file: string | undefined =
    object.kind === "ConfigMap" ? object.data?.["registration.json"] : undefined;
  if (!file) return [];
  const { region, services } = JSON.parse(file) as {
    region: string;
    services: { name: string; endpoints: { public: string } }[];
  };
  return services.map(({ name, endpoints }) => ({ name, region, url: endpoints.public }));
}

function bootstrapEntry(job: KubeObject): Entry {
  const containers = podSpec(job)!.containers as { env?: { name: string; value?: string }[] }[];
  const variables = containers.flatMap(({ env = [] }) => env);
  const valueOf = (wanted: string) => variables.find(({ name }) => name === wanted)?.value ?? "";
  return {
    name: "keystone",
    region: valueOf("OS_BOOTSTRAP_REGION_ID"),
    url: valueOf("OS_BOOTSTRAP_PUBLIC_URL"),
  };
}
