import assert from "node:assert/strict";
import { test } from "node:test";
import { run } from "../../lib/run";
import { inSandbox } from "../support/sandbox";

/** Runs an Automation API script with a new stack, and returns what it returns. */
function automate(body) {
  const script = `
    import * as kubernetes from "@pulumi/kubernetes";
    import { LocalWorkspace } from "@pulumi/pulumi/automation";
    import { Cloud, cloudSettings, HelmChart } from "./components";
    import { awaitRollouts, registerObject } from "./components/chart";

    const files = () => new kubernetes.Provider("files", { kubeconfig: "", renderYamlToDirectory: process.cwd() + "/rendered" });
    const badPatch = { target: { kind: "Deployment", name: "mistyped" }, patch: { spec: { replicas: 2 } } };

    LocalWorkspace.createStack({ projectName: "inline", stackName: "dev", program: async () => {} })
      .then(async (stack) => {
        // The abort adds the built-in provider to the state.
        const urns = async () => (await stack.exportStack()).deployment.resources
          .map(({ urn }) => urn).filter((urn) => !urn.includes("::pulumi:providers:pulumi::")).sort();
        ${body}
      })
      .then((result) => console.log(JSON.stringify(result)));`;
  const links = ["components", "test"];
  return inSandbox("dev", { files: { "inline.ts": script }, links }, async ({ folder, env }) =>
    JSON.parse(await run("node", ["--import=tsx", "inline.ts"], { cwd: folder, env, timeout: 90 })),
  );
}

/** Deploys a program, and then updates it with `isBroken`. */
async function assertFailsHarmlessly(program, expected) {
  const { before, failures } = await automate(`
    const program = (isBroken) => async () => { ${program} };
    await stack.up({ program: program(false) });
    const before = await urns();
    const failures = [];
    for (const options of [{}, { continueOnError: true }, { target: before }]) {
      const error = await stack.up({ ...options, program: program(true) }).catch(({ message }) => message);
      failures.push({ error, after: await urns() });
    }
    return { before, failures };`);
  for (const { error, after } of failures) {
    assert.deepEqual(after, before);
    assert.match(error, expected);
  }
}

test("A chart that cannot be rendered keeps its objects", () =>
  assertFailsHarmlessly(
    `const chart = { chart: "test/fixtures/charts/hashed", namespace: "ns", values: { text: "a", image: "a" } };
     new HelmChart("it", { ...chart, patches: isBroken ? [badPatch] : [] }, { providers: [files()] });`,
    /mistyped/,
  ));

test("A failed rollout keeps its dependents", () =>
  assertFailsHarmlessly(
    `const provider = files();
     const metadata = { name: "it", namespace: "ns" };
     const workload = { apiVersion: "apps/v1", kind: "StatefulSet", metadata, spec: {} };
     const existing = isBroken ? [{ ...workload, status: { currentRevision: "a", updateRevision: "b" } }] : [];
     const transformations = [awaitRollouts(undefined, async () => existing)];
     const dependsOn = registerObject("it", workload, { provider, transformations });
     registerObject("dependent", { apiVersion: "v1", kind: "ConfigMap", metadata }, { provider, dependsOn });`,
    /rollout of statefulset\/it did not finish/,
  ));

test("A cloud that fails its checks ends the preview, and does not affect the next one", async () => {
  const [error, changes] = await automate(`
    const settings = { footprint: "aio", domain: "192.0.2.1", services: ["keystone"] };
    const preview = (patches) => stack.preview({
      program: async () => void new Cloud("cloud", { settings: cloudSettings({ ...settings, keystone: { patches } }) }),
    });
    return [await preview([badPatch]).catch(({ message }) => message), (await preview([])).changeSummary];`);
  assert.match(error, /mistyped/);
  assert.ok(changes.create > 50);
});
