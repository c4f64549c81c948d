import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { defaultServices, requirements, serviceNames, type ServiceName } from "../../settings/schema";
import { yamlExamples } from "../support/manual";
import { objectsOf, previewSteps, withoutInternalTls } from "../support/preview";

/* Every YAML example of the manual passes a preview of `base`. */

process.env.PULUMI_SKIP_CHECKPOINTS = "true";

const withRequirements = (service: ServiceName): ServiceName[] => [
  ...requirements[service].flatMap(withRequirements),
  service,
];

/** Only the services that an example configures, which shortens its preview. */
function servicesFor(config: Record<string, any>) {
  const named = serviceNames.filter((service) => `genestack:${service}` in config);
  const wanted = config["genestack:octavia"]?.amphora ? [...named, "nova" as const] : named;
  return wanted.length > 0 ? [...new Set(wanted.flatMap(withRequirements))] : defaultServices;
}

const examples = yamlExamples();

test("The manual has examples", () => assert.ok(examples.length >= 20));

describe("Previews", { concurrency: 2 }, () => {
  for (const { place, config } of examples)
    test(place, async () => {
      assert.ok(Object.keys(config).every((key) => key.startsWith("genestack:")));
      const overlay = { ...withoutInternalTls, "genestack:services": servicesFor(config), ...config };
      const objects = objectsOf(await previewSteps("base", overlay));
      assert.ok(objects.some(({ object }) => object.metadata.name === "keystone-api"));
    });
});
