import type { KubeObject } from "./object";
import { typeToken } from "./register";

/** Custom resources whose operators run a StatefulSet, by Pulumi type, each with the suffix of that StatefulSet's name. */
const suffixes: Record<string, string> = {
  "kubernetes:k8s.mariadb.com/v1alpha1:MariaDB": "",
  "kubernetes:rabbitmq.com/v1beta1:RabbitmqCluster": "-server",
};

export const isServerType = (type: string): boolean => type in suffixes;

/** The name of a server's StatefulSet. Undefined for other objects. */
export function statefulSetOf(object: KubeObject): string | undefined {
  const suffix = suffixes[typeToken(object)];
  return suffix === undefined ? undefined : `${object.metadata.name}${suffix}`;
}
