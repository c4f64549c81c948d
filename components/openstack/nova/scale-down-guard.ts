import type { KubeObject } from "../../chart/object";
import { labelsOf } from "../../infrastructure/labels";
import type { Workload } from "../../service/description";
import { isRecent, pythonCommand } from "../../service/program";
import { type Compute, usualNodes } from "./compute";

/** The cluster autoscaler never deletes a node that has this annotation with the value "true". */
export const scaleDownDisabled = "cluster-autoscaler.kubernetes.io/scale-down-disabled";

const component = "scale-down-guard";

/** A Deployment rather than a step of the update, because adding a compute node takes only a label. */
export function scaleDownGuard({ driver, nodes = usualNodes[driver] }: Compute): Record<string, Workload> {
  const selector = Object.entries(nodes).map(([key, value]) => `${key}=${value}`);
  return {
    [component]: {
      command: () => pythonCommand("scale_down_guard.py", scaleDownDisabled, selector.join()),
      scales: 1,
      stateless: true,
      accounts: false,
      files: [],
      clusterRules: [{ apiGroups: [""], resources: ["nodes"], verbs: ["list", "patch"] }],
      checks: { ready: isRecent("/tmp/annotated"), alive: isRecent("/tmp/tried", 5) },
    },
  };
}

/** RBAC cannot limit a patch to one field. Without this policy, the guard could also change the labels and taints of all nodes. */
export function scaleDownGuardPolicy(namespace: string): KubeObject[] {
  const apiVersion = "admissionregistration.k8s.io/v1";
  const metadata = { name: `${namespace}-nova-${component}`, labels: labelsOf("nova", "nova", component) };
  const account = `system:serviceaccount:${namespace}:nova-${component}`;
  const fixed = ["?spec", "metadata.?labels", "metadata.?finalizers", "metadata.?ownerReferences"];
  const conditions = [
    ...fixed.map((field) => `object.${field} == oldObject.${field}`),
    "variables.before.all(key, key in variables.after && variables.after[key] == variables.before[key])",
    `variables.after.all(key, key in variables.before || key == "${scaleDownDisabled}")`,
  ];
  const nodeUpdates = { apiGroups: [""], apiVersions: ["v1"], operations: ["UPDATE"], resources: ["nodes"] };
  return [
    {
      apiVersion,
      kind: "ValidatingAdmissionPolicy",
      metadata,
      spec: {
        matchConstraints: { resourceRules: [nodeUpdates] },
        matchConditions: [{ name: component, expression: `request.userInfo.username == "${account}"` }],
        variables: [
          { name: "before", expression: "oldObject.metadata.?annotations.orValue({})" },
          { name: "after", expression: "object.metadata.?annotations.orValue({})" },
        ],
        validations: conditions.map((expression) => ({
          expression,
          message: `this account may only add the annotation ${scaleDownDisabled}`,
        })),
      },
    },
    {
      apiVersion,
      kind: "ValidatingAdmissionPolicyBinding",
      metadata,
      spec: { policyName: metadata.name, validationActions: ["Deny"] },
    },
  ];
}
