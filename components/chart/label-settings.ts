import { z } from "zod";

const labelName = /^[A-Za-z0-9]([A-Za-z0-9._-]{0,61}[A-Za-z0-9])?$/;
const labelPrefix = /^[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?\//;

/** https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/#syntax-and-character-set */
export const labelKey = z
  .string()
  .refine(
    (text) => labelName.test(text.replace(labelPrefix, "")),
    "a Kubernetes key such as dedicated or node-role.kubernetes.io/control-plane",
  );

export const labelValue = z
  .string()
  .refine((text) => text === "" || labelName.test(text), "up to 63 letters, digits, dots and dashes");

export const labels = z.record(labelKey, labelValue);
