import assert from "node:assert/strict";
import { test } from "node:test";
import { checkSecrets, readSecrets } from "../../../components/preflight/secrets";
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
async function findings(changed: Record<string, object | undefined>, settings?: object) {
  const secrets = { ...complete, ...changed };
  const kubectl = async (...args: string[]) => {
    const [, name] = /metadata\.name=(\S+)/.exec(args.join(" "))!;
    const data = Object.entries<string>(secrets[name] ?? {}).map(([key, value]) => [key, btoa(value)]);
    const secret = { metadata: { name }, data: data.length > 0 ? Object.fromEntries(data) : undefined };
    return JSON.stringify({ items: secrets[name] ? [secret] : [] });
  };
  const spec = specWith(settings);
  return checkSecrets(await readSecrets(spec.settings, kubectl), spec);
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
