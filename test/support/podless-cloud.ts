import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import { stackYaml } from "../../cli/update/stack-file";
import { kubectl, list } from "../../lib/kube/client";
import { project } from "../../lib/paths";
import { attempt } from "../../lib/run";
import { merge } from "../../settings/overlay";
import { inSandbox } from "./sandbox";

/* A stack's objects and state on an API server without nodes, for commands that only compare them. */

const program = `
import * as pulumi from "@pulumi/pulumi";

pulumi.runtime.registerStackTransformation(({ type, props, opts }) => {
  if (!type.startsWith("kubernetes:") || props.kind === "CustomResourceDefinition") return undefined;
  const annotations = { ...props.metadata.annotations, "pulumi.com/skipAwait": "true" };
  delete annotations["pulumi.com/waitFor"];
  delete annotations["pulumi.com/replaceUnready"];
  // A contract migration would wait for its service's pods.
  const hooks = props.kind === "Job" ? undefined : opts.hooks;
  return { props: { ...props, metadata: { ...props.metadata, annotations } }, opts: { ...opts, hooks } };
});
module.exports = require(${JSON.stringify(join(project, "index.ts"))});
`;

/** They ask for nodes, or for what a node would provide. */
const skipChecks = ["storage", "control-plane", "agent-nodes", "metrics-api", "gateway"];

/** As the Jobs would. */
async function fillSecrets(): Promise<void> {
  for (const { metadata, data } of await list(kubectl, "secrets"))
    if (!data) await kubectl(["patch", "secret", metadata.name, '--patch={"stringData":{"key":"value"}}']);
}

/** Deploys a shipped stack file with further settings and an encrypted one to the cluster of KUBECONFIG, for the time of `use`. */
export function withPodlessCloud(stack: string, settings: object, use: (cloud) => Promise<void>) {
  const options = { files: { "index.ts": program }, kubeconfig: process.env.KUBECONFIG };
  return inSandbox(stack, options, async (sandbox) => {
    const { folder, env } = sandbox;
    const name = `Pulumi.${stack}.yaml`;
    const file = join(folder, name);
    const setLogin = (key: string, value: string) =>
      sandbox.pulumi("config", "set", "--secret", "--path", `genestack:imageRegistryLogin.${key}`, value);
    await setLogin("username", "puller");
    await setLogin("password", "first-password");
    const created = parse(readFileSync(file, "utf8"));
    const shipped = parse(readFileSync(join(project, name), "utf8")).config;
    const config = merge({ ...shipped, ...created.config, "genestack:skipChecks": skipChecks }, settings);
    const configure = (more = {}) =>
      writeFileSync(file, stackYaml({ ...created, config: merge(config, more) }));
    const genestack = (...args: string[]) =>
      attempt(join(project, "cli/genestack"), [...args, `--stack=${stack}`], { cwd: folder, env });
    configure();
    const update = await attempt("pulumi", ["up", "--yes", "--skip-preview", `--stack=${stack}`], {
      cwd: folder,
      env: { ...env, PULUMI_SKIP_CHECKPOINTS: "true" },
    });
    assert.equal(update.code, 0, update.stdout.slice(-6000) + update.stderr);
    await fillSecrets();
    await use({ ...sandbox, configure, genestack, setLogin });
  });
}
