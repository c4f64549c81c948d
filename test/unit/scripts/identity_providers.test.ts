import assert from "node:assert/strict";
import { test } from "node:test";
import { fresh, type Identity, runProgram } from "./identity";
import { skip } from "./python";

interface Provider {
  id: string;
  enabled: boolean;
  description: string | null;
  domain_id: string;
}

const root = "/OS-FEDERATION/identity_providers";
const before: Identity = { ...fresh, federation: {} };
const providersOf = ({ federation }: Identity) => federation as Record<string, Provider>;

const wanted = (name: string, domain = name) => ({ name, domain, rules: [{ local: [], remote: [] }] });

const register = (identity: Identity, ...providers: ReturnType<typeof wanted>[]) =>
  runProgram(
    identity,
    ["identity_providers.py", "providers.json"],
    { PROOF: "word" },
    { "providers.json": JSON.stringify(providers) },
  );

test("a provider is made with its domain, mapping and protocol, once", { skip }, async () => {
  const { identity, stderr } = await register(before, wanted("staff"));
  assert.equal(stderr, "");
  assert.deepEqual(identity.changes, [
    "create domain staff",
    "create mapping genestack-staff",
    "create identity_provider staff",
    "create protocol openid",
  ]);
  assert.deepEqual(providersOf(identity)[`${root}/staff`], {
    id: "staff",
    enabled: true,
    description: "From genestack:keystone.identityProviders",
    remote_ids: ["staff word"],
    domain_id: "domain-0",
  });
  assert.deepEqual(providersOf(identity)[`${root}/staff/protocols/openid`], {
    id: "openid",
    description: null,
    mapping_id: "genestack-staff",
    remote_id_attribute: "HTTP_OIDC_PROOF",
  });
  assert.deepEqual((await register(identity, wanted("staff"))).identity.changes, []);
});

test("one that the settings no longer have is disabled, and comes back as it was", { skip }, async () => {
  const { identity: both } = await register(before, wanted("staff"), wanted("partners"));
  const { identity: none } = await register(both);
  assert.deepEqual(none.changes, ["update identity_provider staff", "update identity_provider partners"]);
  assert.equal(providersOf(none)[`${root}/staff`]!.enabled, false);
  assert.deepEqual((await register(none)).identity.changes, []);
  const { identity: again } = await register(none, wanted("staff"));
  assert.deepEqual(again.changes, ["update identity_provider staff"]);
  assert.equal(providersOf(again)[`${root}/staff`]!.enabled, true);
});

test("what somebody has made by hand stays, and its name is refused", { skip }, async () => {
  const own = { id: "own", enabled: true, description: "by hand", domain_id: "domain-0" };
  const identity = { ...before, federation: { [`${root}/own`]: own } };
  assert.deepEqual((await register(identity)).identity.changes, []);
  const { code, stderr, identity: after } = await register(identity, wanted("own"));
  assert.deepEqual([code, after.changes], [1, []]);
  assert.match(stderr, /identity provider own that this stack did not create.*\n {2}fix: rename/);
});

test("people cannot move to another domain", { skip }, async () => {
  const { identity } = await register(before, wanted("staff"));
  const { code, stderr, identity: after } = await register(identity, wanted("staff", "people"));
  assert.deepEqual([code, after.changes], [1, []]);
  assert.match(
    stderr,
    /in the domain staff, and cannot be moved\n {2}fix: set domain to staff instead of people/,
  );
});
