import { z } from "zod";

/*
 * The API server's rules, so that a mistake stops the preview instead of the update:
 * https://kubernetes.io/docs/concepts/overview/working-with-objects/names/
 * https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/#syntax-and-character-set
 */

const subdomain = /^(?=.{1,253}$)[a-z0-9]+(-+[a-z0-9]+|\.[a-z0-9]+)*$/;
const labelName = /^[A-Za-z0-9]([A-Za-z0-9._-]{0,61}[A-Za-z0-9])?$/;

export const objectName = z
  .string()
  .regex(subdomain, "a Kubernetes name: lowercase letters, digits, dots and dashes");

export const namespaceName = z
  .string()
  .regex(/^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/, "the name of a namespace");

function isKey(text: string): boolean {
  const [name = "", ...prefixes] = text.split("/").reverse();
  return labelName.test(name) && prefixes.length <= 1 && prefixes.every((prefix) => subdomain.test(prefix));
}

export const labelKey = z
  .string()
  .refine(isKey, "a Kubernetes key such as dedicated or node-role.kubernetes.io/control-plane");

export const labelValue = z
  .string()
  .refine((text) => text === "" || labelName.test(text), "up to 63 letters, digits, dots and dashes");

export const labels = z.record(labelKey, labelValue);

/** Unlike that of a label, the prefix may have capitals. */
const annotationKey = z
  .string()
  .refine((text) => isKey(text.toLowerCase()), "a Kubernetes key such as metallb.io/address-pool");

export const annotations = z.record(annotationKey, z.string());
