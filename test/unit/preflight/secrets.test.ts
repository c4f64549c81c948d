import assert from "node:assert/strict";
import { test } from "node:test";
import { checkSecrets, readSecretKeys } from "../../../components/preflight/secrets";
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

const complete = {
  "site-ldap": [],
  "site-oidc": ["clientSecret"],
  "site-images": ["accessKey", "secretKey"],
  "site-glance": ["keyring"],
  "site-swift": ["swift-store.conf"],
  "site-cinder": ["keyring"],
  "site-san": ["netapp_password"],
  "site-backups": ["accessKey", "secretKey", "ca.crt"],
  "site-gnocchi": ["keyring"],
  "site-cluster": ["kubeconfig"],
};

/** The findings on a cluster whose Secrets differ from the complete ones. */
async function findings(changed: Record<string, string[] | undefined>, settings?: object) {
  const secrets = { ...complete, ...changed };
  const kubectl = async (_get, _secret, name) => (secrets[name] ? [name, ...secrets[name]].join(" ") : "");
  const spec = specWith(settings);
  return checkSecrets(await readSecretKeys(spec.settings, kubectl), spec);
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
      new RegExp(`^kubectl create secret generic ${name} -n openstack --from-file=\\S+=FILE`),
    );
    assert.deepEqual([found.blocks, others], ["a later update", []]);
  }
});

test("a missing key is named with the keys that exist", async () => {
  assert.deepEqual(await findings({ "site-cinder": ["ceph.client.cinder.keyring"] }), [
    {
      what: "genestack:cinder.backends.rbd needs keyring in the Secret openstack/site-cinder",
      remedy: "add or rename these keys; it has ceph.client.cinder.keyring",
      blocks: "a later update",
    },
  ]);
});

test("services that are not installed need no Secret", async () => {
  assert.deepEqual(await findings({ "site-images": undefined }, { services: ["keystone"] }), []);
});

test("only a patch of variables or volumes can replace a Secret", async () => {
  const blocks = async (patch: object) => {
    const glance = { ...userSecrets.glance, patches: [{ target: { kind: "Deployment" }, patch }] };
    return (await findings({ "site-images": undefined }, { glance })).map(({ blocks }) => blocks);
  };
  assert.deepEqual(await blocks([{ op: "remove", path: "/spec/template/spec/containers/0/env/9" }]), [
    "nothing",
  ]);
  assert.deepEqual(await blocks({ spec: { template: { spec: { priorityClassName: "high" } } } }), [
    "a later update",
  ]);
});
