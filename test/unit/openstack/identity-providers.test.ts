import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { keystone } from "../../../components/openstack/keystone";
import type { IdentityProviders } from "../../../components/openstack/keystone/identity-providers";
import { serviceValues } from "../../../components/service/service-values";
import { around } from "./around";

const staff = { issuer: "https://login.example.org/realms/staff", clientId: "keystone", secret: "of-staff" };
const partners = { ...staff, issuer: "https://partners.example.org:8443", domain: "friends" };

const images = { proxyImage: "haproxy:3.0", apacheImage: "apache:2.4" };

const valuesOf = (identityProviders?: IdentityProviders, given: object = images) =>
  serviceValues(
    keystone({
      ...{ namespace: "openstack", region: "RegionOne", publicUrl: "https://identity.cloud.example.org" },
      ...{ identityProviders, dashboards: ["https://dashboard.cloud.example.org"], ...given },
    }),
    around({ keystone: undefined, queue: undefined, proxyImage: images.proxyImage }),
  );

const { workloads, files, egress, jobs } = valuesOf({ staff, partners });

test("Apache stands beside the API, with the providers' secrets, which no file and no argument holds", () => {
  const { image, command, env, volumes } = workloads.api!.sidecars!.apache!;
  assert.equal(image, images.apacheImage);
  assert.deepEqual(command.slice(0, 3), ["sh", "/programs/apache.sh", "/programs/apache.cfg"]);
  assert.deepEqual(volumes!["provider-0"], { path: `${command[3]}/staff`, secret: "of-staff" });
  assert.deepEqual(volumes!["apache-complete"], { path: command[4], memory: true, sizeLimit: "1Mi" });
  for (const variable of env!) {
    assert.ok("secret" in variable, variable.name);
    assert.ok(files["apache.cfg"]!.includes(`\${${variable.name}}`), variable.name);
  }
  // Neither sees what is the other's.
  assert.ok(!Object.keys(volumes!).some((name) => name in workloads.api!.volumes!));
});

test("each provider has a host of its own, whose cookies no other one takes", () => {
  const hosts = files["apache.cfg"]!.split("<VirtualHost ").slice(1);
  assert.deepEqual(
    hosts.map((host) => /OIDCProviderMetadataURL (.*)/.exec(host)![1]),
    [staff, partners].map(({ issuer }) => `${issuer}/.well-known/openid-configuration`),
  );
  assert.match(hosts[0]!, /OIDCCryptoPassphrase "staff \$\{COOKIE_KEY\}"/);
  assert.match(
    hosts[0]!,
    /OIDCRedirectURI https:\/\/identity\.cloud\.example\.org\/v3\/auth\/OS-FEDERATION\/identity_providers\/staff\/protocols\/openid\/redirect\n/,
  );
});

test("Keystone knows the method and the dashboard, and reaches the providers and itself", () => {
  assert.match(files["keystone.conf"]!, /^methods = .*,openid,totp$/m);
  assert.match(
    files["keystone.conf"]!,
    /^trusted_dashboard = https:\/\/dashboard\.cloud\.example\.org\/auth\/websso\/$/m,
  );
  for (const rule of [{ port: 443 }, { port: 8443 }, { port: 5000, namespace: "openstack" }])
    assert.ok(
      egress!.some((one) => JSON.stringify(one) === JSON.stringify(rule)),
      JSON.stringify(rule),
    );
});

test("a Job makes the providers once the API runs, and people are told apart by what never changes", () => {
  const { dependsOn, command } = jobs!["identity-providers"]!;
  assert.deepEqual(dependsOn, ["Deployment/api"]);
  const registered = JSON.parse(files[command.at(-1)!.replace("/programs/", "")]!);
  assert.deepEqual(
    registered.map(({ name, domain }: Record<string, unknown>) => [name, domain]),
    [
      ["staff", "staff"],
      ["partners", "friends"],
    ],
  );
  const [byName, byMail, groups] = registered[1].rules;
  for (const { local, remote } of [byName, byMail]) {
    assert.equal(local[0].user.id, "{0}");
    assert.equal(remote[0].type, "HTTP_OIDC_SUB");
  }
  assert.deepEqual(groups.local, [{ groups: "{0}", domain: { name: "friends" } }]);
});

test("without providers Keystone is as it was; where there were some, a Job disables them", () => {
  const { workloads, jobs, files } = valuesOf();
  assert.equal(workloads.api!.sidecars, undefined);
  assert.equal(jobs!["identity-providers"], undefined);
  assert.doesNotMatch(files["proxy.cfg"]!, /oidc/);
  assert.doesNotMatch(files["keystone.conf"]!, /openid/);
  const none = valuesOf({});
  assert.equal(none.workloads.api!.sidecars, undefined);
  assert.equal(none.files["identity-providers.json"], "[]\n");
  assert.ok(none.jobs!["identity-providers"]);
});

test("without the proxy anybody could say who they are, so that providers are refused", () => {
  assert.throws(() => valuesOf({ staff }, { apacheImage: "apache" }), /HAProxy removes.*\n {2}fix: /s);
});

test("Apache reads clients' secrets as they are, whatever signs they have", () => {
  const folder = mkdtempSync(join(tmpdir(), "genestack-apache-"));
  try {
    const script = `mkdir -p secrets/staff target bin
      printf 'a "b\\\\c$\\r\\n' > secrets/staff/clientSecret
      printf '#!/bin/sh\\n' > bin/apache2; chmod +x bin/apache2
      PATH=$PWD/bin:$PATH sh "$0" file secrets target`;
    const program = join(__dirname, "../../../components/openstack/keystone/scripts/apache.sh");
    const { status, stderr } = spawnSync("sh", ["-euc", script, program], { cwd: folder, encoding: "utf8" });
    assert.deepEqual([status, stderr], [0, ""]);
    assert.equal(
      readFileSync(join(folder, "target/staff.conf"), "utf8"),
      String.raw`OIDCClientSecret "a \"b\\c$"` + "\n" + String.raw`OIDCOAuthClientSecret "a \"b\\c$"` + "\n",
    );
  } finally {
    rmSync(folder, { recursive: true });
  }
});
