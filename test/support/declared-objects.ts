import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before } from "node:test";
import { changes, kubectl } from "./cloud";
import { inSandbox, plainProject, type Sandbox } from "./sandbox";

/* A small stack on the real cluster, whose objects a test declares. */

/** One for each test file, because deleting a namespace takes a while. */
export const namespace = `conformance-${process.pid}`;

export function useNamespace() {
  before(() => kubectl("create", "namespace", namespace));
  after(() => kubectl("delete", "namespace", namespace, "--wait=false"));
}

/** Small, and with a shell. */
export const image = "genestack.local/haproxy:3.0";

/** Registers what objects.json declares as the cloud registers its own objects. */
const program = `
  import * as kubernetes from "@pulumi/kubernetes";
  import { readFileSync } from "node:fs";
  import { awaitRollouts, HelmChart, registerObject } from "./components/chart";
  import { filledSecret } from "./components/service/filled-secret";
  import { kubectl, list } from "./lib/kube/client";

  const provider = new kubernetes.Provider("cluster", {
    enableServerSideApply: true,
    enableConfigMapMutable: true,
    enableSecretMutable: true,
    upsertExistingObjects: true,
  });
  class All extends pulumi.ComponentResource {
    constructor() {
      const existing = list(kubectl, "deployments,statefulsets", "--namespace=${namespace}");
      const transformations = [awaitRollouts(undefined, () => existing)];
      super("test:index:All", "all", {}, { providers: [provider], transformations });
      const { objects = [], filled, chart } = JSON.parse(readFileSync("objects.json", "utf8"));
      let previous: pulumi.Resource | undefined;
      for (const { retain, timeout, afterPrevious, ...object } of objects)
        previous = registerObject(object.metadata.name, object, {
          parent: this,
          dependsOn: afterPrevious ? previous : undefined,
          retainOnDelete: retain,
          ...(timeout ? { customTimeouts: { create: timeout, update: timeout } } : {}),
        });
      if (filled) filledSecret(filled, { parent: this, retain: true });
      if (chart) new HelmChart("reader", chart, { parent: this });
    }
  }
  new All();
`;

interface Declared {
  objects?: object[];
  filled?: object;
  chart?: object;
}

interface Cluster extends Sandbox {
  /** Runs `pulumi up` for what is declared; it must succeed. Gives the counts of its changes. */
  up: (declared: Declared) => Promise<Record<string, number>>;
  /** The same for an update that must fail; gives what it says. */
  fails: (declared: Declared) => Promise<string>;
}

export const onCluster = (use: (cluster: Cluster) => Promise<void>) =>
  inSandbox(
    "dev",
    {
      files: {
        "Pulumi.yaml": plainProject,
        "index.ts": `import * as pulumi from "@pulumi/pulumi";\n${program}`,
      },
      links: ["components", "settings", "releases", "charts", "test"],
      kubeconfig: process.env.KUBECONFIG,
    },
    async (sandbox) => {
      const update = (declared: Declared) => {
        writeFileSync(join(sandbox.folder, "objects.json"), JSON.stringify(declared));
        return sandbox.pulumi("up", "--yes", "--skip-preview");
      };
      await use({
        ...sandbox,
        up: async (declared) => {
          const { code, stdout, stderr } = await update(declared);
          assert.equal(code, 0, stdout + stderr);
          return changes(stdout);
        },
        fails: async (declared) => {
          const { code, stdout, stderr } = await update(declared);
          assert.notEqual(code, 0, stdout);
          return stdout + stderr;
        },
      }).finally(() => sandbox.pulumi("destroy", "--yes", "--skip-preview"));
    },
  );

export const configMap = (name: string, data: object, more = {}) => ({
  apiVersion: "v1",
  kind: "ConfigMap",
  metadata: { name, namespace },
  data,
  ...more,
});

export const podSpec = (script: string, more = {}) => ({
  terminationGracePeriodSeconds: 0,
  containers: [{ name: "it", image, command: ["sh", "-c", script], ...more }],
});

export const deployment = (script: string, name = "app") => ({
  apiVersion: "apps/v1",
  kind: "Deployment",
  metadata: { name, namespace },
  timeout: "30s",
  spec: {
    selector: { matchLabels: { app: name } },
    template: {
      metadata: { labels: { app: name } },
      spec: podSpec(script, { readinessProbe: { exec: { command: ["test", "-e", "/tmp/ready"] } } }),
    },
  },
});
