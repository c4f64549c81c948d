import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { dryRun } from "../../cli/dry-run";
import { backendUrl } from "../../lib/file-backend";
import { serviceNames } from "../../settings/schema";
import { prepareTools } from "../up";
import { type Figures, ratio } from "./figures";
import { linkCheckout, programIn } from "./program";

const named = (count: number, make: (index: number) => object): object =>
  Object.fromEntries(Array.from({ length: count }, (_, index) => [`item-${index}`, make(index)]));

/** Ten times what a site usually declares. */
const manyDeclarations = {
  resources: {
    flavors: named(200, (index) => ({ vcpus: "2", ram: `${1024 + index}`, disk: "20" })),
    projects: named(200, () => ({})),
  },
  nova: {
    computeGroups: named(30, (index) => ({
      label: { group: `item-${index}` },
      config: { "nova.conf": { DEFAULT: { reserved_host_memory_mb: `${2048 + index}` } } },
    })),
    patches: Array.from({ length: 100 }, (_, index) => ({
      target: { kind: "Deployment" },
      patch: { metadata: { annotations: { [`example.org/item-${index}`]: "set" } } },
    })),
  },
};

interface Times {
  resources: number;
  preview: number;
  plan: number;
}

/** How the time for each resource of a new stack grows with the stack. It needs no cluster. */
export async function measureSizes(figures: Figures): Promise<void> {
  const env = await prepareTools();
  const small = await timeStack("aio", {}, env);
  const stacks = {
    "base with 21 services": { services: serviceNames },
    "the same with many declarations": { services: serviceNames, ...manyDeclarations },
  };
  for (const [title, settings] of Object.entries(stacks)) {
    const large = await timeStack("base", settings, env);
    figures.push([`${title} / aio, resources`, `${large.resources} / ${small.resources}`]);
    for (const command of ["preview", "plan"] as const) {
      const proportional = (small[command] * large.resources) / small.resources;
      figures.push([`  ${command} / that of aio, scaled to as many`, ratio(large[command], proportional)]);
    }
  }
}

async function timeStack(stack: string, settings: object, tools: Record<string, string>): Promise<Times> {
  const folder = mkdtempSync(join(tmpdir(), "genestack-bench-"));
  try {
    const env = {
      ...tools,
      PULUMI_BACKEND_URL: backendUrl(folder),
      PULUMI_SKIP_CHECKPOINTS: "true",
      KUBECONFIG: join(folder, "none"),
      GENESTACK_OVERLAY: "",
    };
    linkCheckout(folder);
    const { pulumi, genestack, set } = programIn(folder, stack, env);
    for (const [key, value] of Object.entries(settings)) set(key, value);
    await pulumi("stack", "init");
    const { steps } = await dryRun({ folder, name: stack, env });
    return { resources: steps.length, preview: await pulumi("preview"), plan: await genestack("plan") };
  } finally {
    rmSync(folder, { recursive: true });
  }
}
