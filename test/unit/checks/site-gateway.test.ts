import assert from "node:assert/strict";
import { test } from "node:test";
import { checkSiteGateway } from "../../../components/checks/site-gateway";
import { readSiteGateway } from "../../../components/live/gateway";
import { cloudSettings } from "../../../settings/read";

const reference = { name: "shared", namespace: "infra" };
const open = { name: "https", protocol: "HTTPS", port: 443, allowedRoutes: { namespaces: { from: "All" } } };

const gateway = (...listeners) => ({ kind: "Gateway", metadata: reference, spec: { listeners } });

const route = (parent = {}, host = "identity.cloud.example.org") => ({
  kind: "HTTPRoute",
  metadata: { name: "keystone-api", namespace: "openstack" },
  spec: { parentRefs: [{ ...reference, ...parent }], hostnames: [host], rules: [{ timeouts: {} }] },
});

function findings(site, rendered?, chosen: object = reference) {
  const settings = cloudSettings({ footprint: "base", domain: "cloud.example.org", gateway: chosen });
  const usual = { hasTimeouts: true, hasBackendTls: true, namespaceLabels: {}, routes: [] };
  return checkSiteGateway({ ...usual, gateways: [gateway(open)], ...site }, settings, rendered);
}

test("Each reason for which a Gateway would refuse the routes is reported once, with its fix", () => {
  assert.deepEqual(findings({}), []);
  const closed = { ...open, allowedRoutes: undefined };
  const elsewhere = { ...open, name: "web", hostname: "*.example.com" };
  const cases = [
    [
      [open],
      { name: "shard" },
      /^Gateway infra\/shard does not exist, so \S+ and \d+ more/,
      /infra\/shared$/,
    ],
    [[open], { listener: "tls" }, /has no listener tls for HTTPRoutes/, /existing one: https$/],
    [[{ ...open, protocol: "TLS" }], {}, /has no listener for HTTPRoutes/, /none yet$/],
    [[closed], {}, /does not allow routes from the namespace openstack/, /allowedRoutes/],
    [[closed, elsewhere], {}, /does not allow routes from the namespace openstack/, /allowedRoutes/],
    [[elsewhere], {}, /accepts routes only for \*\.example\.com/, /genestack:domain/],
  ];
  for (const [listeners, change, what, remedy] of cases) {
    const found = findings({ gateways: [gateway(...listeners)] }, undefined, { ...reference, ...change });
    assert.equal(found.length, 1);
    assert.match(found[0].what, what);
    assert.match(found[0].remedy, remedy);
  }
});

test("Only an update that would detach a working route is stopped", () => {
  const gateways = [gateway({ ...open, hostname: "*.cloud.example.org" })];
  const blocks = (routes, planned) => findings({ gateways, routes }, [planned]).map((one) => one.blocks);
  for (const planned of [route({ name: "shard" }), route({}, "identity.clod.example.org")]) {
    assert.deepEqual(blocks([route()], planned), ["a later update"]);
    assert.deepEqual(blocks([], planned), ["nothing"]);
    assert.deepEqual(blocks([planned], planned), ["nothing"]);
    assert.deepEqual(blocks([planned], route()), []);
  }
});

test("Patched routes count as they are rendered", () => {
  assert.deepEqual(findings({ gateways: [] }, [route({ kind: "ListenerSet" })]), []);
  const twoParents = route({ name: "later" });
  twoParents.spec.parentRefs.push(reference);
  assert.deepEqual(findings({}, [twoParents]), []);
  const withoutTimeouts = { ...route(), spec: { ...route().spec, rules: [{}] } };
  assert.deepEqual(findings({ hasTimeouts: false }, [withoutTimeouts]), []);
});

test("A GatewayClass needs no Gateway yet, but CRDs with timeouts", () => {
  const chosen = { class: "cilium", certificate: { secret: "cloud-tls" } };
  assert.deepEqual(findings({ gateways: [] }, [route()], chosen), []);
  for (const rendered of [[route()], undefined])
    assert.match(findings({ hasTimeouts: false }, rendered, chosen)[0].remedy, /Gateway API 1\.2 or later/);
});

test("A Gateway API without v1 is read as one that lacks the features", async () => {
  const crd = { spec: { versions: [{ name: "v1beta1", served: true }] } };
  const kubectl = async ([, resource]) => JSON.stringify({ items: resource === "crds" ? [crd] : [] });
  const { hasTimeouts, hasBackendTls, namespaceLabels } = await readSiteGateway(kubectl);
  assert.deepEqual([hasTimeouts, hasBackendTls], [false, false]);
  assert.equal(namespaceLabels["kubernetes.io/metadata.name"], "openstack");
});
