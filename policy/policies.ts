import type { Policies, PolicyResource, ResourceValidationPolicy } from "@pulumi/policy";
import { describe, type KubeObject } from "../components/chart/object";
import {
  containersOf,
  isObjectType,
  makesRestorePoints,
  productionRules,
} from "../components/production-rules";

const objectsOf = (resources: PolicyResource[]): KubeObject[] =>
  resources.filter(({ type }) => isObjectType(type)).map(({ props }) => props as KubeObject);

const objectPolicies = Object.entries(productionRules).map(
  ([name, { description, check }]): ResourceValidationPolicy => ({
    name,
    description,
    configSchema: { properties: { allowed: { type: "array", items: { type: "string" } } } },
    validateResource: (resource, report) => {
      if (!isObjectType(resource.type)) return;
      const object = resource.props as KubeObject;
      const { allowed = [] } = resource.getConfig<{ allowed?: string[] }>();
      const violation = check(object);
      if (violation && !allowed.includes(object.metadata.name)) report(`${describe(object)} ${violation}`);
    },
  }),
);

export const policies: Policies = [
  ...objectPolicies,
  {
    name: "backups",
    description: "Databases are backed up on a schedule.",
    validateStack: ({ resources }, report) => {
      const objects = objectsOf(resources);
      if (objects.some(({ kind }) => kind === "Database") && !objects.some(makesRestorePoints))
        report("CronJob backup-points is missing; fix: remove the patch from genestack:backup");
    },
  },
  {
    name: "image-digests",
    description: "Images are pinned by digest, so all nodes run the same one.",
    // A new checkout has no digests: they are those of the day on which its owner records them.
    enforcementLevel: "advisory",
    validateStack: ({ resources }, report) => {
      const images = objectsOf(resources).flatMap((object): string[] => [
        ...containersOf(object).map(({ image }) => image),
        // Of servers that operators run.
        ...(object.spec?.image ? [object.spec.image] : []),
      ]);
      const loose = [...new Set(images)].filter((image) => !image.includes("@sha256:")).sort();
      if (loose.length > 0) report(`no digest: ${loose.join(", ")}; fix: genestack images update`);
    },
  },
];
