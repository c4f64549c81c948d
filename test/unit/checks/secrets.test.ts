import assert from "node:assert/strict";
import { test } from "node:test";
import { checkSecrets } from "../../../components/checks/secrets";
import { readSecrets } from "../../../components/live/secrets";
import { specOf } from "../../../settings/footprints";
import { cloudSettings } from "../../../settings/read";
import { serviceNames } from "../../../settings/schema";
import { userSecrets } from "../../support/user-secrets";

const specWith = (settings: object = {}) =>
  specOf(
    cloudSettings({
      footprint: "base",
      domain: "cloud.example.org",
      services: serviceNames,
      ...userSecrets,
      ...settings,
    }),
  );

const file = "any $text\n";
const s3 = { accessKey: "access", secretKey: "se/cret+" };
const complete = {
  "site-ldap": {},
  "site-oidc": { clientSecret: file },
  "site-images": s3,
  "site-glance": { keyring: file },
  "site-swift": { "swift-store.conf": file },
  "site-cinder": { keyring: file },
  "site-san": { netapp_password: "password" },
  "site-backups": { ...s3, "ca.crt": file },
  "site-gnocchi": { keyring: file },
  "site-cluster": { kubeconfig: file },
};

/** The findings on a cluster whose Secrets differ from the complete ones. */
async function findings(
  changed: Record<string, object | undefined>,
  settings?: object,
  rendered?: any[],
  deployed = ["nova"],
) {
  const secrets = { ...complete, ...changed };
  const items = Object.entries(secrets).flatMap(([name, values]) => {
    const data = Object.entries<string>(values ?? {}).map(([key, value]) => [key, btoa(value)]);
    return values ? { metadata: { name }, data: data.length > 0 ? Object.fromEntries(data) : undefined } : [];
  });
  const { keys } = await readSecrets(async () => JSON.stringify({ items }));
  const spec = specWith(settings);
  const jobs: any[] = deployed.map((name) => ({ metadata: { labels: { "app.kubernetes.io/name": name } } }));
  return checkSecrets({ secrets: keys, jobs }, spec, rendered);
}

test("each missing Secret stops the update of a running cloud", async () => {
  assert.deepEqual(await findings({}), []);
  for (const name of Object.keys(complete)) {
    const [found, ...others] = await findings({ [name]: undefined });
    assert.match(
      found.what,
      new RegExp(`^genestack:\\S+ needs the Secret openstack/${name}, which does not exist$`),
    );
    assert.match(
      found.remedy,
      new RegExp(`^kubectl create secret generic ${name} -n openstack --from-\\S+=FILE`),
    );
    assert.deepEqual([found.blocks, others], ["a later update", []]);
  }
});

test("a missing key is named with the keys that exist", async () => {
  assert.deepEqual(await findings({ "site-cinder": { "ceph.client.cinder.keyring": file } }), [
    {
      what: "genestack:cinder.backends.rbd needs the key keyring in the Secret openstack/site-cinder",
      remedy: "add it; the Secret has ceph.client.cinder.keyring",
      blocks: "a later update",
    },
  ]);
});

test("a value that oslo.config would misread is refused, and not shown", async () => {
  const said = async (netapp_password: string) =>
    JSON.stringify(await findings({ "site-san": { netapp_password } }));
  for (const value of ["hunter$$word", "hunter\\$word", "hunter$1", "hunter$"])
    assert.equal(await said(value), "[]");
  for (const value of ["hunter$word", "hunter${x}", "hunter$$$_"])
    assert.match(
      await said(value),
      /netapp_password of the Secret openstack\/site-san has a \$.*write each \$ as \$\$/,
    );
  for (const value of ["hunter\n", "hunter\r\n"]) assert.match(await said(value), /ends in a line break/);
  assert.doesNotMatch(await said("hunter$hunter\n"), /hunter/);
});

test("services that are not installed need no Secret", async () => {
  assert.deepEqual(await findings({ "site-images": undefined }, { services: ["keystone"] }), []);
});

const whatOf = async (...args: Parameters<typeof findings>) =>
  (await findings(...args)).map(({ what }) => what);
const variable = (name: string, secret: string, key: string, optional?: boolean) => ({
  name,
  valueFrom: { secretKeyRef: { name: secret, key, optional } },
});
const podWith = (container: object, volumes: object[] = []) => ({
  apiVersion: "apps/v1",
  kind: "Deployment",
  spec: { template: { spec: { containers: [{ name: "api", ...container }], volumes } } },
});
const novaPatches = (...patches: object[]) => ({
  nova: { patches: JSON.parse(JSON.stringify(patches)).map((patch) => ({ target: {}, patch })) },
});

test("a Secret or key that a patch replaced is not needed, and the others still are", async () => {
  const secrets = {
    "site-images": { AWS_ACCESS_KEY_ID: "a" },
    "site-glance": { userKey: file },
    "site-swift": undefined,
  };
  const env = [variable("A", "site-images", "AWS_ACCESS_KEY_ID"), variable("B", "site-images", "secretKey")];
  const mount = (items?: object[]) => [{ name: "ceph", secret: { secretName: "site-glance", items } }];
  const secretKey = "genestack:glance.stores.s3 needs the key secretKey in the Secret openstack/site-images";
  assert.deepEqual(
    await whatOf(secrets, {}, [podWith({ env }, mount([{ key: "userKey", path: "keyring" }]))]),
    [secretKey],
  );
  assert.deepEqual(await whatOf(secrets, {}, [podWith({ env }, mount())]), [
    secretKey,
    "genestack:glance.stores.rbd needs the key keyring in the Secret openstack/site-glance",
  ]);
});

test("a mounted Secret needs no particular key if an option points to another file in it", async () => {
  const config = { "glance-api.conf": { swift: { swift_store_config_file: "/etc/swift-swift/mine.conf" } } };
  const settings = { glance: { ...userSecrets.glance, config } };
  assert.deepEqual(await whatOf({ "site-swift": { "mine.conf": file } }, settings), []);
  assert.match(
    (await whatOf({ "site-swift": { "other.conf": file } }, settings)).join(),
    /needs the key swift-store/,
  );
});

test("a Secret that a patch names is needed, in each form that a pod can name one", async () => {
  const add = (path: string, value: object) => [{ op: "add", path: `/spec/template/spec/${path}`, value }];
  const forms = [
    podWith({ env: [variable("A", "vault", "token")] }),
    podWith({ envFrom: [{ secretRef: { name: "vault" } }] }),
    podWith({}, [{ name: "a", secret: { secretName: "vault" } }]),
    podWith({}, [{ name: "a", projected: { sources: [{ secret: { name: "vault" } }] } }]),
    add("containers/0/env/-", variable("A", "vault", "token")),
    add("containers/0/env/0/valueFrom", { secretKeyRef: { name: "vault", key: "token" } }),
  ];
  const missing = ["genestack:nova.patches needs the Secret openstack/vault, which does not exist"];
  for (const patch of forms) {
    assert.deepEqual(await whatOf({}, novaPatches(patch)), missing);
    assert.deepEqual(await whatOf({ vault: { token: "a" } }, novaPatches(patch)), []);
  }
  assert.deepEqual(await whatOf({}, novaPatches(...forms)), missing);
  assert.deepEqual(
    await whatOf({}, novaPatches(podWith({ env: [variable("A", "vault", "token", true)] }))),
    [],
  );
  assert.match(
    (await whatOf({}, novaPatches(podWith({ env: [variable("A", "a,b", "c")] })))).join(),
    /a,b, which does not/,
  );
});

test("a patch's keys must exist, with any value", async () => {
  const env = [variable("OS_VAULT__ROOT_TOKEN_ID", "vault", "token")];
  const volumes = [{ name: "a", secret: { secretName: "vault", items: [{ key: "ca.crt", path: "ca" }] } }];
  assert.deepEqual(await whatOf({ vault: { token: file } }, novaPatches(podWith({ env }, volumes))), [
    "genestack:nova.patches needs the key ca.crt in the Secret openstack/vault",
  ]);
});

test("a patch may name a Secret of a service that the same update adds", async () => {
  const settings = novaPatches(podWith({ env: [variable("A", "blazar-keystone", "password")] }));
  assert.deepEqual(await whatOf({}, settings), []);
  assert.equal((await whatOf({}, settings, undefined, ["nova", "blazar"])).length, 1);
});
