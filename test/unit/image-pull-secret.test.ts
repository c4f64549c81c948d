import assert from "node:assert/strict";
import { test } from "node:test";
import type * as pulumi from "@pulumi/pulumi";
import type { KubeObject } from "../../components/chart";
import { describe, isBuiltIn } from "../../components/chart/object";
import { pullImages, pullSecret, withPullSecret } from "../../components/install/image-pull-secret";
import { readSettings } from "../../settings/read";
import { goldenObjects, stacks } from "../support/golden";

const login = { username: "puller", password: "s3cret" };
const settingsOf = (imageRegistry: string, imageRegistryLogin: object = login) =>
  readSettings({
    "genestack:footprint": "base",
    "genestack:domain": "cloud.example.org",
    "genestack:imageRegistry": imageRegistry,
    "genestack:imageRegistryLogin": JSON.stringify(imageRegistryLogin),
  });

/** Custom resources that no pods are made from. */
const podless = [
  ...["Database", "Grant", "Permission", "Policy", "User", "Vhost"],
  ...["Certificate", "ClientTrafficPolicy", "BackendTrafficPolicy", "GatewayClass", "HTTPRoute", "Issuer"],
  "ClusterIssuer",
  "PodMonitor",
  "Probe",
  "PrometheusRule",
  // The configuration of Envoy Gateway describes its pods.
  "Gateway",
];

/** Every specification of pods in an object, wherever it stands. */
function podSpecsIn(value: unknown): any[] {
  if (typeof value !== "object" || value === null) return [];
  const { containers } = value as { containers?: { image?: string }[] };
  // What names no image is added to pods that an operator describes.
  const own = Array.isArray(containers) && containers.some(({ image }) => image) ? [value] : [];
  return [...own, ...Object.values(value).flatMap(podSpecsIn)];
}

for (const stack of stacks)
  test(`Every pod of the stack ${stack} pulls its images with the Secret`, () => {
    const objects = goldenObjects(stack).filter(({ kind }) => kind !== "CustomResourceDefinition");
    assert.ok(objects.length > 100);
    const without = objects.map(withPullSecret).filter((object) => {
      const makesPods = !isBuiltIn(object) && !podless.includes(object.kind);
      const specs = [...podSpecsIn(object), ...(makesPods ? [object.spec] : [])];
      return !specs.every(({ imagePullSecrets }) => imagePullSecrets?.[0].name === "image-registry");
    });
    assert.deepEqual(without.map(describe), []);
  });

const pod = (spec: object): KubeObject => ({ apiVersion: "v1", kind: "Pod", metadata: { name: "it" }, spec });

test("Secrets that a patch has named stay, and the objects that are given do not change", () => {
  const given = pod({ containers: [], imagePullSecrets: [{ name: "other" }] });
  const { spec } = withPullSecret(given);
  assert.deepEqual(spec.imagePullSecrets, [{ name: "other" }, { name: "image-registry" }]);
  assert.deepEqual(withPullSecret({ ...given, spec }).spec, spec);
  assert.equal(given.spec.imagePullSecrets.length, 1);
});

test("The Secret has the log-in in the form of Docker's, under the name of the registry's host", () => {
  const serverOf = (registry: string) => {
    const { type, stringData } = pullSecret("openstack", settingsOf(registry))!;
    assert.equal(type, "kubernetes.io/dockerconfigjson");
    const [[server, user]] = Object.entries<any>(JSON.parse(stringData[".dockerconfigjson"]).auths) as any;
    assert.deepEqual(user, { ...login, auth: Buffer.from("puller:s3cret").toString("base64") });
    return server;
  };
  assert.equal(serverOf("registry.example.org:5000/cloud"), "registry.example.org:5000");
  assert.equal(serverOf("docker.io/cloud"), "https://index.docker.io/v1/");
  assert.equal(pullSecret("openstack", settingsOf("registry.example.org", {})), undefined);
});

test("Pulumi applies it to whatever is below the component, where there is a log-in", () => {
  const apply = (login: object, object: KubeObject) =>
    pullImages(settingsOf("registry.example.org", login))({
      ...{ type: "kubernetes:core/v1:Pod", name: "it", props: object, opts: { ignoreChanges: ["data"] } },
      resource: undefined as unknown as pulumi.Resource,
    })!;
  const named = [{ name: "image-registry" }];
  assert.deepEqual(apply(login, pod({ containers: [] })).props.spec.imagePullSecrets, named);
  assert.deepEqual(apply({}, pod({ containers: [] })).props, pod({ containers: [] }));
  const database = { ...pod({ image: "mariadb" }), apiVersion: "k8s.mariadb.com/v1alpha1", kind: "MariaDB" };
  for (const some of [login, {}])
    assert.deepEqual(apply(some, database).opts.ignoreChanges, ["data", "spec.imagePullSecrets"]);
});
