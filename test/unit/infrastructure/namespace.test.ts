import assert from "node:assert/strict";
import { test } from "node:test";
import { namespaceObject } from "../../../components/infrastructure/namespace";
import { goldenObjects, podsOf, stacks } from "../../support/golden";

const enforced = (name: "openstack" | "operators") =>
  namespaceObject(name).metadata.labels?.["pod-security.kubernetes.io/enforce"];

const pods = stacks
  .flatMap((stack) => podsOf(goldenObjects(stack)))
  .map((pod) => ({ ...pod, namespace: pod.object.metadata.namespace }));

test("the namespace of the services takes pods that work on their node", () => {
  const own = pods.filter(({ namespace }) => namespace === "openstack");
  assert.ok(own.some(({ spec }) => spec.hostNetwork));
  assert.equal(enforced("openstack"), "privileged");
});

/** https://kubernetes.io/docs/concepts/security/pod-security-standards/#restricted */
test("operators fit the strictest standard, which their namespace enforces", () => {
  assert.equal(enforced("operators"), "restricted");
  const own = pods.filter(({ namespace }) => namespace === "operators");
  assert.ok(own.length > 0);
  const allowed = ["configMap", "csi", "downwardAPI", "emptyDir", "ephemeral", "persistentVolumeClaim"];
  for (const { title, spec, containers } of own) {
    for (const field of ["hostNetwork", "hostPID", "hostIPC"]) assert.ok(!spec[field], `${title}: ${field}`);
    for (const { name, ...source } of spec.volumes ?? [])
      assert.ok([...allowed, "projected", "secret"].includes(Object.keys(source)[0]!), `${title}: ${name}`);
    for (const { name, ports = [], ...container } of containers) {
      const security = { ...spec.securityContext, ...container.securityContext };
      const { runAsNonRoot, seccompProfile, allowPrivilegeEscalation, capabilities, privileged } = security;
      assert.deepEqual(
        [runAsNonRoot, seccompProfile?.type, allowPrivilegeEscalation, capabilities],
        [true, "RuntimeDefault", false, { drop: ["ALL"] }],
        `${title}: ${name}`,
      );
      assert.ok(!privileged && ports.every(({ hostPort }: any) => !hostPort), `${title}: ${name}`);
    }
  }
});
