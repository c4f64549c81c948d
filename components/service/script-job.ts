import type * as pulumi from "@pulumi/pulumi";
import { HelmChart, type KubeObject, type Patch } from "../chart";
import type { InternalAuthority } from "../infrastructure";
import { ownChart } from "../infrastructure/charts";
import { withMemoryLimit } from "../infrastructure/resources";
import { serviceTrustVolume, trustVariable } from "./internal-tls";
import { PROGRAMS, programText, pythonCommand, withImports } from "./program";
import { withProgramFolders } from "./program-folders";
import { type PodValues, type ServiceValues, values } from "./values";

/** What all components that consist of one Job need to know. */
export interface ScriptJobArgs {
  namespace: string;
  /** An OpenStack image. */
  image: string;
  /** Default: 100m, 128Mi. */
  requests?: { cpu: string; memory: string };
  /** The CA of the APIs. Default: they do not use TLS. */
  internalTls?: InternalAuthority;
  /** Name of the last restore that may have undone the Job's work. A new one runs it again. */
  restore?: string;
  patches?: Patch[];
}

interface ScriptJob extends Pick<PodValues, "env" | "volumes">, Pick<ServiceValues, "egress"> {
  /** The Job is named `<name>-<component>`. */
  component: string;
  /** Gets the path of the input file as its argument. */
  script: string;
  input: { file: string; content: object };
  secretVersions?: Record<string, pulumi.Output<string>>;
}

/** Runs a Python script that belongs to no service, whenever its input changes. Returns the Job. */
export function createScriptJob(
  name: string,
  job: ScriptJob,
  args: ScriptJobArgs,
  opts: pulumi.ComponentResourceOptions,
): pulumi.Output<pulumi.Resource[]> {
  const chart = new HelmChart(
    `${name}-chart`,
    {
      chart: ownChart("openstack-service"),
      releaseName: name,
      namespace: args.namespace,
      values: withProgramFolders(jobValues(name, job, args)),
      patches: args.patches,
      postRender: (objects) => objects.map(retryOnce),
      secretVersions: job.secretVersions,
    },
    opts,
  );
  return chart.ready;
}

function jobValues(
  service: string,
  { component, script, input, env = [], volumes, egress }: ScriptJob,
  { image, requests = { cpu: "100m", memory: "128Mi" }, internalTls, restore }: ScriptJobArgs,
): ServiceValues {
  const scripts = withImports([script]);
  const pod: PodValues = {
    command: pythonCommand(script, `/input/${input.file}`),
    env: [
      ...env,
      ...(internalTls ? [trustVariable] : []),
      ...(restore ? [{ name: "LAST_RESTORE", value: restore }] : []),
    ],
    volumes: {
      ...volumes,
      ...(internalTls && serviceTrustVolume(internalTls.trust)),
      input: { path: "/input", files: [input.file] },
      programs: { path: PROGRAMS, files: scripts },
    },
  };
  return values.parse({
    service,
    image,
    files: {
      ...Object.fromEntries(scripts.map((file) => [file, programText(file)])),
      [input.file]: JSON.stringify(input.content, null, 1),
    },
    defaultResources: withMemoryLimit(requests, "1Gi"),
    workloads: {},
    jobs: { [component]: pod },
    egress,
  });
}

/** The scripts retry connections themselves. The chart's six retries would delay the report of a wrong setting by ten minutes. */
const retryOnce = (object: KubeObject): KubeObject =>
  object.kind === "Job" ? { ...object, spec: { ...object.spec, backoffLimit: 1 } } : object;
