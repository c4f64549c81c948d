import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parse, parseAllDocuments, stringify } from "yaml";
import { undescribed } from "../components/infrastructure/undescribed";
import { goModule } from "../images/tools/go";
import { project } from "../lib/paths";
import { step } from "../lib/progress";

const vendor = join(project, "charts", "vendor");
const mariadb = "25.10.4";
const rabbitmq = "2.22.1";
const envoyGateway = "1.9.1";
const certManager = "1.21.3";
const prometheusOperator = "0.93.0";

/** A chart that comes with the release of an operator: its folder name, and what fills it. */
const charts: Record<string, (folder: string) => Promise<void>> = {
  [`mariadb-operator-${mariadb}`]: (folder) => mariadbChart("mariadb-operator", folder),
  [`mariadb-operator-crds-${mariadb}`]: (folder) => mariadbChart("mariadb-operator-crds", folder),
  [`rabbitmq-crds-${rabbitmq}`]: rabbitmqCrds,
  [`gateway-helm-${envoyGateway}`]: envoyGatewayChart,
  [`gateway-crds-helm-${envoyGateway}`]: gatewayCrds,
  [`cert-manager-${certManager}`]: certManagerChart,
  [`cert-manager-crds-${certManager}`]: certManagerCrds,
  [`prometheus-operator-crds-${prometheusOperator}`]: prometheusOperatorCrds,
};

/** Fills charts/vendor from the operators' Go modules, at the versions that go.sum pins. */
export async function vendorCharts(): Promise<void> {
  mkdirSync(vendor, { recursive: true });
  for (const name of readdirSync(vendor))
    if (!(name in charts)) rmSync(join(vendor, name), { recursive: true, force: true });
  for (const [name, fill] of Object.entries(charts)) {
    const folder = join(vendor, name);
    if (existsSync(folder)) continue;
    const draft = join(vendor, `.${name}.new`);
    rmSync(draft, { recursive: true, force: true });
    mkdirSync(draft);
    await step(`fetch chart ${name}`, async () => {
      await fill(draft);
      if (name.includes("-crds-")) dropDescriptions(draft);
    });
    renameSync(draft, folder);
  }
}

/** The program does not apply them, and would render ten times as much text in each run. */
function dropDescriptions(folder: string): void {
  const names = readdirSync(folder, { recursive: true, encoding: "utf8" });
  for (const name of names.filter((name) => /^(crds|templates)\/.*\.yaml$/.test(name))) {
    // Helm's conditions are lines of their own, around whole documents.
    const parts = readFileSync(join(folder, name), "utf8").split(/^(\{\{.*\}\})$/m);
    const documentsIn = (text: string): string[] =>
      parseAllDocuments(text).map((document) => `---\n${JSON.stringify(undescribed(document.toJS()))}`);
    const lines = parts.flatMap((part) => (part.startsWith("{{") ? part : documentsIn(part)));
    writeFileSync(join(folder, name), `${lines.join("\n")}\n`);
  }
}

async function mariadbChart(chart: string, folder: string): Promise<void> {
  const module = await goModule(
    "images/go/mariadb-operator",
    "github.com/mariadb-operator/mariadb-operator/v25",
  );
  copyWritable(join(module, "deploy", "charts", chart), folder);
  rewriteChart(folder);
}

/** RabbitMQ's operators come without a chart: one is made of their CRDs. */
async function rabbitmqCrds(folder: string): Promise<void> {
  const modules = [
    "github.com/rabbitmq/cluster-operator/v2",
    "github.com/rabbitmq/messaging-topology-operator",
  ].map((path) => goModule("images/go/rabbitmq-operators", path));
  const folders = (await Promise.all(modules)).map((module) => join(module, "config", "crd", "bases"));
  writeCrdsChart(folder, { name: "rabbitmq-crds", version: rabbitmq }, folders);
}

/** A chart of the CRDs in some folders. */
function writeCrdsChart(folder: string, chart: { name: string; version: string }, folders: string[]): void {
  writeFileSync(join(folder, "Chart.yaml"), stringify({ apiVersion: "v2", ...chart }));
  mkdirSync(join(folder, "crds"));
  for (const from of folders)
    for (const name of readdirSync(from).filter((file) => file.endsWith(".yaml")))
      writeFileSync(join(folder, "crds", name), readFileSync(join(from, name)));
}

const envoyGatewayCharts = async () =>
  join(await goModule("images/go/gateway", "github.com/envoyproxy/gateway"), "charts");

/** The release fills in versions and images; here it is done when the chart is rendered. */
async function envoyGatewayChart(folder: string): Promise<void> {
  copyWritable(join(await envoyGatewayCharts(), "gateway-helm"), folder);
  rmSync(join(folder, "charts"), { recursive: true });
  renameSync(join(folder, "values.tmpl.yaml"), join(folder, "values.yaml"));
  rewriteChart(folder, { version: envoyGateway, appVersion: envoyGateway });
}

async function gatewayCrds(folder: string): Promise<void> {
  copyWritable(join(await envoyGatewayCharts(), "gateway-crds-helm"), folder);
  rmSync(join(folder, "templates", "experimental-gatewayapi-crds.yaml"));
  rewriteChart(folder, { version: envoyGateway, appVersion: envoyGateway });
}

const certManagerModule = () => goModule("images/go/gateway", "github.com/cert-manager/cert-manager");

async function certManagerChart(folder: string): Promise<void> {
  copyWritable(join(await certManagerModule(), "deploy", "charts", "cert-manager"), folder);
  // They are a chart of their own here, and Helm would parse them in each run.
  for (const name of readdirSync(join(folder, "templates")))
    if (name.startsWith("crd-")) rmSync(join(folder, "templates", name));
  rewriteChart(folder, { version: certManager, appVersion: `v${certManager}` });
}

async function certManagerCrds(folder: string): Promise<void> {
  const chart = { name: "cert-manager-crds", version: certManager };
  writeCrdsChart(folder, chart, [join(await certManagerModule(), "deploy", "crds")]);
}

async function prometheusOperatorCrds(folder: string): Promise<void> {
  const module = await goModule("images/go/monitoring", "github.com/prometheus-operator/prometheus-operator");
  const chart = { name: "prometheus-operator-crds", version: prometheusOperator };
  writeCrdsChart(folder, chart, [join(module, "example", "prometheus-operator-crd")]);
}

/** CRDs are a chart of their own here, installed before: the dependency on them goes. */
function rewriteChart(folder: string, changes: Record<string, string> = {}): void {
  const file = join(folder, "Chart.yaml");
  const { dependencies: _, ...metadata } = parse(readFileSync(file, "utf8")) as Record<string, unknown>;
  writeFileSync(file, stringify({ ...metadata, ...changes }));
  rmSync(join(folder, "Chart.lock"), { force: true });
}

/** Copies contents only: files of the module cache are read-only, and a copy must not be. */
function copyWritable(from: string, to: string): void {
  mkdirSync(to, { recursive: true });
  for (const entry of readdirSync(from, { withFileTypes: true }))
    if (entry.isDirectory()) copyWritable(join(from, entry.name), join(to, entry.name));
    else writeFileSync(join(to, entry.name), readFileSync(join(from, entry.name)));
}
