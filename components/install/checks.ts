import * as pulumi from "@pulumi/pulumi";
import { UserError } from "../../lib/error";
import { type Kubectl, kubectlWith } from "../../lib/kubectl";
import type { Spec } from "../../settings/footprints";
import { installedServices } from "../../settings/services";
import { allRendered, type KubeObject } from "../chart";
import type { Target } from "../cluster/bind";
import { awaitDependencies } from "../cluster/dependencies";
import { checkServices } from "../openstack";
import { type Cluster, preflight } from "../preflight";
import { backendFindings } from "../preflight/backends";
import { type Finding, textOf } from "../preflight/finding";
import { placementFindings } from "../preflight/placement";
import { resumeAgents } from "../preflight/superseded-agents";
import { placed } from "./place-pods";
import type { Infrastructure, Services } from "./services";

/** A cloud's components, once its constructor has declared them all. */
export interface Declared extends Infrastructure {
  services: Services;
}

/** All checks that an update must pass. Returns the cluster, if there is one. */
export async function checkUpdate(
  name: string,
  spec: Spec,
  target: Promise<Target>,
  declared: Promise<Declared>,
  opts: pulumi.ComponentResourceOptions,
): Promise<Cluster | undefined> {
  const rendered = checkCharts(spec, declared);
  const [cluster] = await Promise.all([checkCluster(name, spec, target, rendered, opts), rendered]);
  if (!cluster) return undefined;
  const kubectl = kubectlWith((await target).flags, 60);
  const { services } = await declared;
  const findings = await Promise.all([
    checkBackends(spec, services, kubectl),
    checkPlacement(spec, services, cluster, kubectl, opts),
  ]);
  if (findings.flat().length > 0)
    throw new UserError("the update would make existing resources unusable", {
      why: textOf(findings.flat()),
    });
  if (!pulumi.runtime.isDryRun()) await resumeAgents({ cluster, rendered: await rendered, kubectl });
  return cluster;
}

/** Runs the preflight checks once everything that the cloud depends on exists. Returns the cluster, if there is one. */
async function checkCluster(
  name: string,
  spec: Spec,
  target: Promise<Target>,
  rendered: Promise<KubeObject[]>,
  opts: pulumi.ComponentResourceOptions,
): Promise<Cluster | undefined> {
  const [connection, isPrepared] = await Promise.all([target, awaitDependencies(name, opts)]);
  return preflight(spec, connection, isPrepared, rendered);
}

/** Waits until all charts are rendered and patched, and checks the rules across services. Returns the services' objects. */
async function checkCharts(
  { settings: { region } }: Spec,
  declared: Promise<Declared>,
): Promise<KubeObject[]> {
  const { database, queue, cache, services } = await declared;
  const { keystone } = services;
  await allRendered(() =>
    checkServices({ region, database, queue, cache, keystone, services: Object.values(services) }),
  );
  return objectsOf(services);
}

/** The rendered objects of the services and of OVN. */
export const objectsOf = (services: Services): KubeObject[] =>
  [...Object.values(services), services.neutron?.ovn].flatMap((component) => component?.objects ?? []);

async function checkBackends({ settings }: Spec, services: Services, kubectl: Kubectl): Promise<Finding[]> {
  const findings = await Promise.all(
    installedServices(settings).map(async ({ name, backends }) =>
      backends ? backendFindings(name, backends, services[name]!.objects!, kubectl) : [],
    ),
  );
  return findings.flat();
}

async function checkPlacement(
  { settings }: Spec,
  services: Services,
  cluster: Cluster,
  kubectl: Kubectl,
  { transformations = [], transforms = [] }: pulumi.ComponentResourceOptions,
): Promise<Finding[]> {
  const rendered = objectsOf(services).map((object) => placed(object, settings));
  const findings = await placementFindings(cluster, rendered, kubectl);
  if (findings.length === 0 || transformations.length + transforms.length === 0) return findings;
  // They run after this check, and may add the missing selectors or tolerations.
  void pulumi.log.warn(`unless the program's transformations place these pods: ${textOf(findings)}`);
  return [];
}

/**
 * Settles when the services' objects that wait for nothing exist. Pulumi writes its whole state before and after every object,
 * and half of it is the operators' CRDs, so these hundreds of small objects are created first.
 */
export async function smallObjectsCreated(
  checked: Promise<unknown>,
  declared: Promise<Declared>,
): Promise<void> {
  // The cloud itself reports a failed check.
  const hasPassed = await checked.then(
    () => true,
    () => false,
  );
  if (hasPassed) await Promise.all(Object.values((await declared).services).map(({ prepared }) => prepared));
}
