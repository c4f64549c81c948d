import { parse } from "yaml";
import { catalogue } from "../../../releases/catalogue/catalogue";
import { isIni, parseIni } from "../../../releases/catalogue/ini";
import { policyCatalogue, policyFile, rulesIn } from "../../../releases/catalogue/policies";
import { textSections, valueOf } from "../../../releases/catalogue/section";
import type { Enforcer } from "../../support/policies";
import { recordServices, specWithRelease } from "./all-services";

export const releases = policyCatalogue().nova!.releases;

export interface Deployed {
  service: string;
  release: string;
  /** With the options and policies that the stack renders. */
  ours: Enforcer;
  /** With the service's own defaults. */
  upstream: Enforcer;
}

/** Renders all services for a release, and returns what their APIs enforce. */
export async function deployedEnforcers(release: string): Promise<Deployed[]> {
  const { recording } = await recordServices({ cloud: specWithRelease(release) });
  const services = Object.entries(policyCatalogue()).filter(([, known]) => known.releases.includes(release));
  return services.map(([service, known]) => {
    const { files, workloads } = recording.charts.find(
      ({ release_name }) => release_name === service,
    )!.values;
    const mounted: string[] = workloads.api.volumes.config.files;
    const file = mounted.find(isIni)!;
    const defaults = catalogue.service(service)!.file(file, release)!.groups.get("oslo_policy")!.options;
    const enforcer = (text: string, policies: string): Enforcer => {
      // oslo.policy 6 has no enforce_scope, and always enforces scopes.
      const option = (name: string): boolean =>
        String(valueOf(textSections(parseIni(text)), "oslo_policy", name) ?? defaults.get(name)?.default) !==
        "false";
      return {
        rules: rulesIn(known, release),
        policies: parse(policies) ?? {},
        newDefaults: option("enforce_new_defaults"),
        scope: option("enforce_scope"),
      };
    };
    return {
      service,
      release,
      ours: enforcer(files[file], mounted.includes(policyFile) ? files[policyFile] : ""),
      upstream: enforcer("", ""),
    };
  });
}
