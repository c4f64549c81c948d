import { mkdirSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { backendUrl } from "../../lib/file-backend";
import { project, state } from "../../lib/paths";
import { run } from "../../lib/run";

const namespace = "bench-bare";

const source = (count: number): string => `
const pulumi = require("@pulumi/pulumi");
const { version } = require("@pulumi/kubernetes/package.json");
for (let index = 0; index < ${count}; index++) {
  const metadata = { name: "map-" + index, namespace: "${namespace}" };
  const object = { apiVersion: "v1", kind: "ConfigMap", metadata };
  new pulumi.CustomResource("kubernetes:core/v1:ConfigMap", metadata.name, object, { version });
}`;

/** Deploys a plain JavaScript program of `count` empty ConfigMaps for the time of `use`, which can preview it. */
export async function withBareProgram(
  count: number,
  cloudEnv: Record<string, string>,
  use: (preview: () => Promise<unknown>) => Promise<void>,
): Promise<void> {
  const folder = join(state, "bench", "bare");
  mkdirSync(folder, { recursive: true });
  writeFileSync(
    join(folder, "Pulumi.yaml"),
    "name: bare\nruntime: { name: nodejs, options: { typescript: false } }\nmain: index.js\n",
  );
  writeFileSync(join(folder, "index.js"), source(count));
  for (const name of ["node_modules", "package.json"]) symlinkSync(join(project, name), join(folder, name));
  const env = { ...cloudEnv, PULUMI_BACKEND_URL: backendUrl(folder), PULUMI_SKIP_CHECKPOINTS: "true" };
  const pulumi = (...args: string[]): Promise<string> =>
    run("pulumi", [...args, "--stack=bare", "--non-interactive"], { cwd: folder, env });
  await run("kubectl", ["create", "namespace", namespace], { env });
  try {
    await pulumi("stack", "init");
    await pulumi("up", "--yes", "--skip-preview");
    await use(() => pulumi("preview", "--expect-no-changes"));
  } finally {
    await run("kubectl", ["delete", "namespace", namespace], { env });
    rmSync(folder, { recursive: true });
  }
}
