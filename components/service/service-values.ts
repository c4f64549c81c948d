import { optionTypes } from "../../releases/catalogue/check";
import { policyFile } from "../../releases/catalogue/policies";
import { coresOf, mebibytes, withMemoryLimit } from "../infrastructure/resources";
import { awaitConnections } from "./await-connections";
import { caBundleTexts, withCaBundle } from "./ca-bundle";
import {
  type Configuration,
  mergeConfiguration,
  renderFile,
  renderPolicies,
  splitGroups,
} from "./configuration";
import { mainWorkload, type Pod, type ServiceDescription } from "./description";
import { egressRules } from "./egress";
import { trustingConfiguration, trustVariable, trustVolumes } from "./internal-tls";
import { jobTargets } from "./job-targets";
import { podValues, volumesOf, workloadValues } from "./pod-values";
import { programText } from "./program";
import { needsRegistration, REGISTRATION, registrationFile, registrationJob } from "./registration";
import { internalUrl } from "./service-url";
import { sharedConfiguration } from "./shared-config";
import type { Surroundings } from "./surroundings";
import { upgradeCheck } from "./upgrade-check";
import { type EnvValues, type PodValues, type ResourceValues, type ServiceValues, values } from "./values";

/** Of every container whose service's settings say nothing else. */
const defaultResources = {
  requests: { cpu: "200m", memory: "256Mi" },
  limits: { memory: "1Gi" },
};

/** Of Jobs: they come and go, and are few. */
const jobResources = ({ requests }: Surroundings): ResourceValues =>
  withMemoryLimit(requests ?? { cpu: "100m", memory: "128Mi" }, defaultResources.limits.memory);

/** The values of charts/openstack-service for a service. */
export function serviceValues(description: ServiceDescription, around: Surroundings): ServiceValues {
  const config = configuration(description, around);
  const pods = allPods(description, around, config);
  return values.parse({
    service: description.name,
    image: around.image,
    proxyImage: around.proxyImage,
    files: files(description, around, config, pods),
    defaultResources: withDefaults({ requests: around.requests }, around),
    autoscaleAt: around.autoscaleAt,
    ...pods,
    claims: mapValues(description.claims ?? {}, (claim) => ({ ...around.volumes, ...claim })),
    egress: egressRules(description, around),
  });
}

type Pods = Pick<ServiceValues, "workloads" | "jobs" | "cronJobs">;

function allPods(description: ServiceDescription, around: Surroundings, config: Configuration): Pods {
  const { workloads, cronJobs = {}, afterwards = {} } = description;
  const pod = (part: Pod): PodValues => podValues(part, description, around, config);
  const trusting = withTrust(around);
  const awaiting = withAwaitedTargets(description, around);
  const before = jobValues(description, around, pod);
  const running = Object.entries(workloads).map(([part, { kind = "Deployment" }]) => `${kind}/${part}`);
  const after = mapValues(afterwards, (job) =>
    pod({ ...job, dependsOn: [...running, ...(job.dependsOn ?? [])] }),
  );
  return {
    workloads: mapValues(workloads, (workload, name) => {
      const own = trusting(workloadValues(name, description, around, config));
      return {
        ...(workload.caBundle ? withCaBundle(own, around) : own),
        resources: around.resources && withDefaults(around.resources, around),
        dependsOn: [...Object.keys(before).map((job) => `Job/${job}`), ...(workload.dependsOn ?? [])],
      };
    }),
    jobs: mapValues({ ...before, ...after }, (job, name) => ({
      resources: jobResources(around),
      ...trusting(awaiting(job), description.jobs?.[name]?.trustsPublicCas ? [] : [trustVariable]),
    })),
    cronJobs: mapValues(cronJobs, (job) => ({
      ...trusting(awaiting(pod(job)), [trustVariable]),
      resources: jobResources(around),
      schedule: job.schedule,
    })),
  };
}

/** Makes the pod of a Job or CronJob wait for what it connects to. */
function withAwaitedTargets(description: ServiceDescription, around: Surroundings) {
  const workload = mainWorkload(description);
  const ownUrl = description.workloads[workload]?.port
    ? internalUrl(description, around, { workload })
    : undefined;
  return (job: PodValues): PodValues =>
    awaitConnections(job, jobTargets(job, description, ownUrl, around), around.image);
}

/** Adds the authorities of the servers that pods speak TLS with, and `variables` about them. */
const withTrust =
  ({ internalTls }: Surroundings) =>
  <Values extends PodValues>(pod: Values, variables: EnvValues[] = []): Values =>
    internalTls
      ? {
          ...pod,
          env: [...(pod.env ?? []), ...variables],
          volumes: { ...pod.volumes, ...trustVolumes(internalTls) },
        }
      : pod;

function configuration(description: ServiceDescription, around: Surroundings): Configuration {
  const { config, unchecked = {} } = around;
  const { config: own, overlays = {}, programFiles = {} } = description;
  const first = Object.keys(own)[0]!;
  const defaults = mergeConfiguration(sharedConfiguration(description, around), own, overlays);
  const trusting = around.internalTls
    ? trustingConfiguration(description.name, around.release, defaults)
    : {};
  const all = mergeConfiguration(defaults, trusting, config, unchecked);
  for (const [file, groups] of Object.entries(programFiles))
    [all[first], all[file]] = splitGroups(all[first]!, groups);
  return all;
}

/** What the pods' volumes are made of: configuration, further files, programs, and what register.py is told. */
function files(
  description: ServiceDescription,
  around: Surroundings,
  config: Configuration,
  pods: Pods,
): Record<string, string> {
  const used = volumesOf(pods).flatMap(([, volume]) => volume.files ?? []);
  const { policies = {} } = around;
  const texts = {
    ...description.texts,
    ...caBundleTexts(description, around),
    ...(Object.keys(policies).length > 0 ? { [policyFile]: renderPolicies(policies) } : {}),
  };
  const programs = [...new Set(used)].filter(
    (file) => !(file in config || file in texts || file === REGISTRATION),
  );
  return {
    ...Object.fromEntries(
      Object.entries(config).map(([file, groups]) => [
        file,
        renderFile(file, groups, optionTypes(description.name, around.release, file, groups)),
      ]),
    ),
    ...texts,
    ...Object.fromEntries(programs.map((file) => [file, description.programs?.[file] ?? programText(file)])),
    ...(around.keystone && needsRegistration(description)
      ? { [REGISTRATION]: registrationFile(description, around) }
      : {}),
  };
}

/** Each migration waits for the one before it; other Jobs say themselves what they wait for. */
function jobValues(
  description: ServiceDescription,
  around: Surroundings,
  pod: (part: Pod) => PodValues,
): Record<string, PodValues> {
  const { migrations, jobs = {} } = description;
  const { keystone } = around;
  const steps = Object.entries({
    ...upgradeCheck(description, around),
    ...mapValues(migrations, (command) => ({ command })),
  });
  const chain = steps.map(([name, step], index): [string, PodValues] => [
    name,
    pod({ ...step, dependsOn: index > 0 ? [`Job/${steps[index - 1]![0]}`] : [] }),
  ]);
  return {
    ...Object.fromEntries(chain),
    ...mapValues(jobs, pod),
    ...(keystone && needsRegistration(description)
      ? { register: registrationJob(description, keystone) }
      : {}),
  };
}

/**
 * A user who sets the memory keeps the default request of CPU, which the autoscaler measures against. Where a request
 * and a limit would contradict each other, the one that is a default gives way.
 */
function withDefaults(own: ResourceValues, around: Surroundings): ResourceValues {
  const requests = { ...defaultResources.requests, ...around.requests, ...own.requests };
  const limits = { ...defaultResources.limits, ...own.limits };
  if (mebibytes(requests.memory) > mebibytes(limits.memory)) {
    if (own.limits?.memory === undefined) limits.memory = requests.memory;
    else if (own.requests?.memory === undefined) requests.memory = limits.memory;
  }
  const cpuLimit = own.limits?.cpu;
  if (cpuLimit && !own.requests?.cpu && coresOf(requests.cpu) > coresOf(cpuLimit)) requests.cpu = cpuLimit;
  return { requests, limits };
}

function mapValues<A, B>(record: Record<string, A>, map: (value: A, key: string) => B): Record<string, B> {
  return Object.fromEntries(Object.entries(record).map(([key, value]) => [key, map(value, key)]));
}
