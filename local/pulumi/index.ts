import { existsSync, mkdirSync, readdirSync, readFileSync, readlinkSync, rmSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { download } from "../../images/tools/download";
import { builtPath, buildGo, type GoProgram } from "../../images/tools/go";
import { bin, project, state } from "../../lib/paths";
import { attempt } from "../../lib/run";
import { link } from "../tools";
import { pulumiRelease } from "../tools/releases";
import { completeStates } from "./earlier-states";
import { kubernetesProvider } from "./kubernetes-provider";

/** The oldest engine that the program runs on. */
export const oldestVersion = "3.200.0";

/** The engine that is built here. */
const engineVersion = "3.277.0";

export const engineProgram = (module: string, version: string): GoProgram => ({
  name: "pulumi",
  module,
  package: "github.com/pulumi/pulumi/pkg/v3/cmd/pulumi",
  variables: { "github.com/pulumi/pulumi/sdk/v3/go/common/version.Version": `v${version}` },
});

const engine = engineProgram("local/pulumi/engine", engineVersion);

export interface Pulumi {
  /** Folder with the pulumi command. */
  bin: string;
  /** Environment that the command needs. */
  env: Record<string, string>;
}

let installed: Promise<Pulumi> | undefined;

/** Where the engine that is built here has its plugins. */
const plugins = join(state, "pulumi", "plugins");

/**
 * Pulumi, from the first of these places: PATH, if its version will do; the official download; the engine built from
 * its Go module, with the plugins of this folder. The first two count only if their plugins can be had. See README.md.
 */
export async function installPulumi(): Promise<Pulumi> {
  // It goes with the data of the cluster, as between two clusters of a benchmark.
  if (!installed || !existsSync(join((await installed).bin, "pulumi"))) installed = find();
  return installed;
}

async function find(): Promise<Pulumi> {
  // Passwords of the stand-in for the random provider stay with it: the official one might make them anew.
  if (existsSync(plugins)) return build();
  const own = await onPath();
  if (own) return own;
  const downloaded = existsSync(builtPath(engine)) ? undefined : await download(pulumiRelease);
  return (await withPlugins(downloaded)) ?? build();
}

const common = {
  PULUMI_SKIP_UPDATE_CHECK: "true",
  PULUMI_AUTOMATION_API_SKIP_VERSION_CHECK: "true",
};

/** The pulumi of the user, not that of an earlier run of this project. */
async function onPath(): Promise<Pulumi | undefined> {
  const path = (process.env.PATH ?? "").split(":").filter((folder) => folder !== bin);
  const folder = path.find((candidate) => existsSync(join(candidate, "pulumi")));
  return withPlugins(folder);
}

/** The pulumi of a folder, with the providers at the versions of their npm packages. */
async function withPlugins(folder: string | undefined): Promise<Pulumi | undefined> {
  if (!folder) return undefined;
  const pulumi = join(folder, "pulumi");
  const version = (await attempt(pulumi, ["version"], { timeout: 10 })).stdout.trim();
  if (!atLeast(version, oldestVersion)) return undefined;
  const env = { ...common, PULUMI_HOME: join(state, "pulumi-official") };
  for (const name of providers) {
    const args = ["plugin", "install", "resource", name, versionOf(name)];
    if ((await attempt(pulumi, args, { env, timeout: 300 })).code !== 0) return undefined;
  }
  return { bin: folder, env };
}

const providers = ["kubernetes", "random"] as const;

/** The providers that are built here, by the version of their npm package. */
const programs: Record<(typeof providers)[number], (version: string) => GoProgram> = {
  kubernetes: kubernetesProvider,
  random: (version) => ({
    name: "pulumi-resource-random",
    module: "local/pulumi/providers",
    package: "./cmd/pulumi-resource-random",
    variables: { "main.version": version },
  }),
};

function atLeast(version: string, wanted: string): boolean {
  const numbers = (text: string) => text.replace(/^v/, "").split(/[.-]/).slice(0, 3).map(Number);
  const [a, b] = [numbers(version), numbers(wanted)];
  for (let i = 0; i < 3; i++) if (a[i] !== b[i]) return a[i]! > b[i]!;
  return true;
}

/** Version of a provider: that of its npm package, which asks for no other. */
function versionOf(name: string): string {
  const file = join(project, "node_modules", "@pulumi", name, "package.json");
  return (JSON.parse(readFileSync(file, "utf8")) as { version: string }).version;
}

async function build(): Promise<Pulumi> {
  link("pulumi", await buildGo(engine));
  const languageHost = "pulumi-language-nodejs";
  installPlugin(
    join(plugins, `language-nodejs-v${engineVersion}`),
    languageHost,
    join(__dirname, "language", languageHost),
  );
  for (const name of providers) {
    const version = versionOf(name);
    const program = programs[name](version);
    const plugin = await buildGo(program);
    const folder = join(plugins, `resource-${name}-v${version}`);
    if (name === "kubernetes" && !isInstalled(folder, program.name, plugin))
      for (const backend of readdirSync(state).filter((entry) => entry.startsWith("pulumi-state")))
        completeStates(join(state, backend));
    installPlugin(folder, program.name, plugin);
  }
  return {
    bin,
    env: {
      ...common,
      PULUMI_HOME: join(state, "pulumi"),
      PULUMI_DISABLE_AUTOMATIC_PLUGIN_ACQUISITION: "true",
      // Those on PATH would come first, with a warning in every run.
      PULUMI_IGNORE_AMBIENT_PLUGINS: "true",
    },
  };
}

const isInstalled = (folder: string, program: string, target: string) =>
  existsSync(join(folder, program)) && readlinkSync(join(folder, program)) === target;

/** Where the engine looks for a plugin before it thinks of a download. */
function installPlugin(folder: string, program: string, target: string): void {
  if (isInstalled(folder, program, target)) return;
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  symlinkSync(target, join(folder, program));
}
