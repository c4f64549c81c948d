import type * as pulumi from "@pulumi/pulumi";
import { UserError } from "../../lib/error";
import { kubectlWith } from "../../lib/kubectl";
import type { Spec } from "../../settings/footprints";
import { installedServices } from "../../settings/services";
import { allRendered, type KubeObject } from "../chart";
import type { Target } from "../cluster/bind";
import { awaitDependencies } from "../cluster/dependencies";
import { checkServices } from "../openstack";
import { type Cluster, preflight } from "../preflight";
import { backendFindings } from "../preflight/backends";
import { textOf } from "../preflight/finding";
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
  if (cluster) await checkBackends(spec, await target, await declared);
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
  const [{ flags }, isPrepared] = await Promise.all([target, awaitDependencies(name, opts)]);
  return preflight(spec, flags, isPrepared, rendered);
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
  return Object.values(services).flatMap(({ objects }) => objects!);
}

async function checkBackends({ settings }: Spec, { flags }: Target, { services }: Declared): Promise<void> {
  const kubectl = kubectlWith(flags, 60);
  const findings = await Promise.all(
    installedServices(settings).map(async ({ name, backends }) =>
      backends ? backendFindings(name, backends, services[name]!.objects!, kubectl) : [],
    ),
  );
  if (findings.flat().length > 0)
    throw new UserError("the update would make existing resources unusable", {
      why: textOf(findings.flat()),
    });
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
