import * as pulumi from "@pulumi/pulumi";
import { shippedRelease } from "../../releases/versions";
import type { Settings } from "../../settings/schema";
import { registerObject } from "../chart";
import { checkMoved, type Target } from "../cluster/bind";
import { type NamespaceName, namespaceObject, shippedReleaseAnnotation } from "../infrastructure/namespace";
import { pullSecret, pullSecretName } from "./image-pull-secret";

/** Of database, queue, cache, the operators, OVN and node agents. */
export const priorityClassName = "openstack-infrastructure";

/** The resources that every component of a cloud waits for. */
export interface Foundation {
  parent: pulumi.Resource;
  /** The namespace `openstack`. */
  namespace: pulumi.Resource;
  priorityClass: pulumi.Resource;
}

export function createFoundation(
  settings: Settings,
  target: Promise<Target>,
  parent: pulumi.Resource,
): Foundation {
  return {
    parent,
    namespace: createNamespace("openstack", settings, parent, target),
    priorityClass: createPriorityClass(parent),
  };
}

/** Options of a component that also waits for `resources`. */
export function after(
  { parent, namespace, priorityClass }: Foundation,
  ...resources: (pulumi.Resource | undefined)[]
): pulumi.ComponentResourceOptions {
  return { parent, dependsOn: [namespace, priorityClass, ...resources.filter((one) => one !== undefined)] };
}

/**
 * Deleting a namespace deletes its databases, images and keys. Returns what its objects wait for: the image pull Secret, if
 * there is one.
 */
export function createNamespace(
  name: NamespaceName,
  settings: Settings,
  parent: pulumi.Resource,
  target?: Promise<Target>,
): pulumi.Resource {
  const options = { parent, retainOnDelete: settings.retainData };
  const annotations = name === "openstack" ? { [shippedReleaseAnnotation]: shippedRelease } : undefined;
  const namespace = registerObject(name, namespaceObject(name, annotations), options);
  if (target) pulumi.all([namespace.metadata, target]).apply(([{ uid }, found]) => checkMoved(uid, found));
  const secret = pullSecret(name, settings);
  return secret
    ? registerObject(`${name}-${pullSecretName}`, secret, { parent, dependsOn: namespace })
    : namespace;
}

/** A node that recovers may be full of other pods, which an infrastructure pod with a volume there must preempt. */
function createPriorityClass(parent: pulumi.Resource): pulumi.Resource {
  const priorityClass = {
    apiVersion: "scheduling.k8s.io/v1",
    kind: "PriorityClass",
    metadata: { name: priorityClassName },
    // Above ordinary pods, which have 0, and far below Kubernetes' own, which begin at 2,000,000,000.
    value: 1_000_000,
    description: "Infrastructure of the OpenStack services.",
  };
  return registerObject(priorityClassName, priorityClass, { parent });
}
