import { mkdirSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { cached, hashOf } from "../lib/cache";
import { logs } from "../lib/paths";
import { run } from "../lib/run";
import { buildGo, goModule, type GoProgram } from "./tools/go";

/** Its Go module calls 3.x.y v0.3x.y. Debian's 2.53 gets no upstream fixes. */
export const prometheusVersion = "3.13.7";

const upstream = "github.com/prometheus/prometheus";

const program: GoProgram = {
  name: "prometheus",
  module: "images/go/prometheus",
  package: `${upstream}/cmd/prometheus`,
  variables: { "github.com/prometheus/common/version.Version": prometheusVersion },
  // The SDKs of the other service discoveries would be most of the build.
  tags: ["remove_all_sd", "enable_kubernetes_sd"],
};

const uiBuild = [
  "pnpm install --frozen-lockfile --ignore-scripts --store-dir=store",
  "bash build_ui.sh --build-module",
  "pnpm --dir=mantine-ui exec vite build",
].join(" && ");

/** Path on this machine -> folder in the image. Prometheus reads its web UI from `static` in the working directory. */
export const prometheusFiles = async (): Promise<Record<string, string>> => ({
  [await buildGo(program)]: "/usr/bin",
  [await buildUi()]: "/",
});

async function buildUi(): Promise<string> {
  const hash = hashOf({ texts: [prometheusVersion, uiBuild] });
  const folder = await cached("prometheus-ui", hash, "build Prometheus's web UI", async (draft) => {
    const source = join(await goModule(program.module, upstream), "web/ui");
    const copy = join(draft, "ui");
    await run("cp", ["--recursive", "--no-preserve=mode", source, copy]);
    await run("npx", ["--yes", "--package=pnpm@10.34.10", "--call", uiBuild], {
      cwd: copy,
      log: join(logs, "build-prometheus-ui.log"),
    });
    mkdirSync(join(draft, "static"));
    renameSync(join(copy, "mantine-ui/dist"), join(draft, "static/mantine-ui"));
    rmSync(copy, { recursive: true });
  });
  return join(folder, "static");
}
