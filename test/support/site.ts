import assert from "node:assert/strict";
import { appendFileSync, copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parse, stringify } from "yaml";
import { readConfig } from "../../cli/update/stack-file";
import { cache, project } from "../../lib/paths";
import { attempt, run, tail } from "../../lib/run";
import { overlayFile } from "../../local/environment";
import { kubeconfig } from "../../local/kubeconfig";
import type { ClusterOptions } from "../../local/node/cluster-options";
import { put } from "../../local/node/configuration";
import { network, nodesOf } from "../../local/node/node";
import { objectStore } from "../../local/node/object-store";
import { merge } from "../../settings/overlay";
import { cloudSettings } from "../../settings/read";
import type { Settings } from "../../settings/schema";
import { startAcmeServer } from "./acme";
import { installedPulumi, startBareCluster } from "./bare-cluster";
import { eventually, kubectl, make, secret } from "./cloud";
import { lowIdleLoad } from "./low-idle-load";
import type { Overlay } from "./preview";
import { progressMark, readmeScripts } from "./readme";
import { startTlsRegistry } from "./registry";

const nodes = nodesOf(3);
const nodeNames = nodes.map(({ name }) => name);
const registryPort = 5443;

/** The README's variables. The domain differs from its example, so that a command that ignores them fails. */
export const siteValues = {
  domain: "cloud.example.net",
  email: "operator@example.net",
  registry: `${network.machine}:${registryPort}/site`,
  control: nodeNames.join(" "),
  compute: nodeNames.slice(1).join(" "),
  s3: objectStore.endpoint,
  bucket: objectStore.bucket,
};

/** What two cores need over the README's settings: the local cluster's sizes, and less load. */
function smallCloud(): Overlay {
  const { config } = parse(readFileSync(overlayFile, "utf8"));
  const sizes = ["containers", "database", "queue", "cache", "keystone", "placement", "glance"].map(
    (name) => [`genestack:${name}`, config[`genestack:${name}`]],
  );
  const slowScrapes = { spec: { scrapeInterval: "60s", evaluationInterval: "60s" } };
  return [
    lowIdleLoad,
    Object.fromEntries(sizes),
    {
      // The local StorageClass has no ReadWriteMany, so images share the README's bucket.
      "genestack:glance": { stores: { s3: { secret: "restore-points" } } },
      "genestack:monitoring": { patches: [{ target: { kind: "Prometheus" }, patch: slowScrapes }] },
    },
  ].reduce(merge);
}

/**
 * What the README's "On your own cluster" starts from: a fresh clone, an empty cluster of three nodes, an empty registry, a
 * bucket, DNS records and an ACME server. It replaces the local cluster.
 */
export class Site {
  readonly folder = mkdtempSync(join(tmpdir(), "genestack-site-"));
  readonly checkout = join(this.folder, "genestack");
  /** The user's shell. After `verify`, it has the README's OpenStack credentials too. */
  readonly env: Record<string, string> = {};
  /** Everything that the commands have printed. It is in the cache, which outlives the cluster. */
  readonly log: string;
  readonly overlay: Overlay;
  /** The overlay, with as much of the README's settings as names the cloud's hosts. */
  readonly settings: Settings;

  private readonly scripts = readmeScripts({ ...siteValues, key: join(this.folder, "encryptionKey") });
  private readonly stops: (() => void)[] = [];
  private s3Keys = "";

  /** @param overlay settings beside those of the README, such as fewer services */
  constructor(name: string, overlay: Overlay) {
    this.log = join(cache, `test-${name}.log`);
    this.overlay = merge(smallCloud(), overlay) as Overlay;
    const given = Object.entries(this.overlay).map(([key, value]) => [key.replace("genestack:", ""), value]);
    this.settings = cloudSettings({
      ...Object.fromEntries(given),
      footprint: "base",
      domain: siteValues.domain,
      imageRegistry: siteValues.registry,
      gateway: { certificate: { acme: {} } },
    });
  }

  async start(options?: ClusterOptions): Promise<void> {
    console.log(`The log is ${this.log}`);
    rmSync(this.log, { force: true });
    await run("git", ["clone", "--quiet", project, this.checkout]);
    await startBareCluster(this.settings, nodes.length, options);
    await this.emptyCluster();
    const pulumi = await installedPulumi();
    for (const name of Object.keys(process.env))
      if (/^(PULUMI_|OS_|GENESTACK_)/.test(name)) delete process.env[name];
    copyFileSync(kubeconfig, join(this.folder, "kubeconfig"));
    Object.assign(this.env, pulumi, await this.startRegistry(), await this.startAcme(), {
      KUBECONFIG: join(this.folder, "kubeconfig"),
      GENESTACK_OVERLAY: this.write("Pulumi.base.yaml", stringify({ config: this.overlay })),
      PULUMI_BACKEND_URL: `file://${this.folder}`,
      PULUMI_CONFIG_PASSPHRASE: "site",
      PULUMI_SKIP_CONFIRMATIONS: "true",
      // On two cores, writing the state after every step would double the time.
      PULUMI_SKIP_CHECKPOINTS: "true",
    });
  }

  /** Runs the README's commands up to the DNS record, and returns their output. */
  async install(): Promise<string> {
    const output = await this.shell(this.scripts.install);
    const own = readConfig(join(this.checkout, "Pulumi.base.yaml"));
    assert.deepEqual(merge(own, this.overlay), merge(this.overlay, own), "the overlay replaces a setting");
    return output;
  }

  /** Runs the README's commands after the DNS record, and returns their output. */
  async verify(): Promise<string> {
    // The images trust Let's Encrypt. genestack verify also trusts the CAs of TLS Secrets, which stands in for that.
    await kubectl(
      ...["create", "secret", "generic", "public-ca", "--namespace=openstack", "--type=kubernetes.io/tls"],
      ...[`--from-file=ca.crt=${this.env.OS_CACERT}`, "--from-literal=tls.crt=", "--from-literal=tls.key="],
    );
    const file = join(this.folder, "credentials");
    const output = await this.shell(`${this.scripts.verify}\nenv | grep ^OS_ >${file}`);
    for (const [, name, value] of readFileSync(file, "utf8").matchAll(/^(\w+)=(.*)$/gm))
      this.env[name!] = value!;
    return output;
  }

  /** Runs a script in the clone, prints its progress, and returns all of its output. */
  async shell(script: string): Promise<string> {
    const { code, stdout, stderr } = await attempt("bash", ["-c", script], {
      cwd: this.checkout,
      env: this.env,
      input: this.s3Keys,
      timeout: 5400,
      log: this.log,
      line: (text) => text.startsWith(progressMark) && console.log(text),
    });
    assert.equal(code, 0, `${tail(this.log, 100)}\nsee ${this.log}`);
    return stdout + stderr;
  }

  /** Logs the state of the cluster, and deletes everything but the log. */
  async remove(): Promise<void> {
    const state = ["get", "events,pods", "--all-namespaces", "--output=wide"];
    appendFileSync(this.log, await kubectl(...state).catch(String));
    for (const stop of this.stops) stop();
    await make("destroy");
    rmSync(this.folder, { recursive: true, force: true });
  }

  /** The local cluster comes with the namespace, for the Secret of its object store. */
  private async emptyCluster(): Promise<void> {
    const { accessKey, secretKey } = await secret(objectStore.secret);
    this.s3Keys = `${accessKey}\n${secretKey}\n`;
    // A namespace cannot be deleted while an API is unavailable.
    await kubectl("wait", "apiservices", "--all", "--for=condition=Available", "--timeout=110s");
    await kubectl("delete", "namespace", "openstack");
  }

  /** Returns the variables with which skopeo and Node.js trust it. */
  private async startRegistry(): Promise<Record<string, string>> {
    const { host, certificate, stop } = await startTlsRegistry(network.machine, registryPort);
    this.stops.push(stop);
    const hosts = `[host."https://${host}"]\n  ca = "${this.write("registry.crt", certificate)}"\n`;
    for (const { folder } of nodes) put(join(folder, "registries", host, "hosts.toml"), hosts);
    const trusted = readFileSync(process.env.SSL_CERT_FILE ?? "/etc/ssl/certs/ca-certificates.crt", "utf8");
    const bundle = this.write("bundle.crt", `${trusted}\n${certificate}`);
    return { SSL_CERT_FILE: bundle, NODE_EXTRA_CA_CERTS: bundle };
  }

  /** Returns the variable with which the OpenStack client trusts its certificates. */
  private async startAcme(): Promise<Record<string, string>> {
    const { url, ca, root, stop } = await startAcmeServer();
    this.stops.push(stop);
    this.overlay["genestack:gateway"] = { certificate: { acme: { server: url, ca } } };
    return { OS_CACERT: this.write("root.crt", await eventually("the ACME server", 30, root)) };
  }

  private write(name: string, text: string): string {
    writeFileSync(join(this.folder, name), text);
    return join(this.folder, name);
  }
}
