import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";
import { run } from "../../lib/run";
import { authorityFile } from "../../local/authorities";
import { type Api, apiAs } from "../support/api";
import { inNewPage, openBrowser } from "../support/browser";
import { createSecret, endpoints, eventually, kubectl, namespace, up } from "../support/cloud";
import { bindUser, type LdapServer, ldapUser, startLdapServer, suffix } from "../support/ldap-server";
import { client, type OpenidProvider, openidUser, startOpenidProvider } from "../support/openid-provider";
import { skipCheckpoints } from "../support/operator";
import { send } from "../support/requests";
import { addServices } from "../support/services";

/* Users from LDAP and from an OpenID provider, set up as docs/configure/identity.md describes. */

skipCheckpoints();

const project = "external-users";
const ldapPorts = [10636, 10637];

let admin: Api;
let projectId: string;
let urls: Record<string, string>;
let directory: LdapServer;
let provider: OpenidProvider;

const idOf = async (kind: string, query: string): Promise<string> =>
  (await admin("identity", `GET /${kind}?${query}`))[kind][0].id;

const grantMember = async (group: string) =>
  admin("identity", `PUT /projects/${projectId}/groups/${group}/roles/${await idOf("roles", "name=member")}`);

before(async () => {
  directory = await startLdapServer(ldapPorts);
  provider = await startOpenidProvider(10443);
  // As an editor on Windows saves them.
  await createSecret("corp-ldap", {
    password: `${bindUser.password}\r\n`,
    "ca.crt": directory.certificate,
  });
  await createSecret("keystone-staff", {
    clientSecret: `${client.secret}\r\n`,
    "ca.crt": provider.certificate,
  });
  const ldap = {
    url: directory.urls.join(),
    user: bindUser.dn,
    user_tree_dn: `ou=people,${suffix}`,
    group_tree_dn: `ou=groups,${suffix}`,
  };
  await addServices([], {
    "genestack:keystone": {
      domains: { corp: { ldap, secret: "corp-ldap" } },
      identityProviders: {
        staff: { issuer: provider.issuer, clientId: client.id, secret: "keystone-staff" },
      },
    },
  });
  [admin, urls] = await Promise.all([apiAs(), endpoints()]);
  projectId = (await admin("identity", "POST /projects", { project: { name: project } })).project.id;
  await grantMember(
    await idOf("groups", `name=${ldapUser.group}&domain_id=${await idOf("domains", "name=corp")}`),
  );
  const group = { name: openidUser.groups[0], domain_id: await idOf("domains", "name=staff") };
  await grantMember((await admin("identity", "POST /groups", { group })).group.id);
});

after(async () => {
  for (const server of [directory, provider]) server?.stop();
  await up();
  await kubectl("delete", "secrets", "-n", namespace, "corp-ldap", "keystone-staff");
  await admin("identity", `DELETE /projects/${projectId}`);
  const domain = await idOf("domains", "name=staff");
  await admin("identity", `DELETE /groups/${await idOf("groups", `domain_id=${domain}`)}`);
});

const asLdapUser = (password = ldapUser.password) =>
  apiAs({ username: ldapUser.name, password, user_domain_name: "corp", project_name: project });

test("An LDAP user logs in with the role of their group, and only with their password", async () => {
  const api = await asLdapUser();
  assert.deepEqual((await api("compute", "GET /servers")).servers, []);
  await assert.rejects(api("identity", "GET /users"), /status 403/);
  await assert.rejects(asLdapUser("wrong"), /"code":401/);
});

test("When the first LDAP server is lost, logins move to the second", async (context) => {
  // Not with iptables, whose filter table kube-router rewrites.
  const table = "inet genestack-ldap-test";
  const chain = `type filter hook input priority 0; tcp dport ${ldapPorts[0]} counter drop;`;
  await run("nft", [`table ${table} { chain input { ${chain} }; }`]);
  context.after(() => run("nft", [`delete table ${table}`]));
  const start = Date.now();
  await eventually("the user logs in", 200, asLdapUser);
  context.diagnostic(`logged in after ${Math.round((Date.now() - start) / 1000)} s`);
  assert.match(await run("nft", [`list table ${table}`]), /packets [1-9]/, "Keystone tried the first server");
});

const tokenUrl = () => `${urls.keystone}/OS-FEDERATION/identity_providers/staff/protocols/openid/auth`;

const exchange = (headers: Record<string, string>) =>
  send(tokenUrl(), { method: "POST", headers, ca: readFileSync(authorityFile) });

test("An access token for this client becomes a Keystone token with the user's groups", async () => {
  const { status, text } = await exchange({ authorization: `Bearer ${provider.tokenFor(client.id)}` });
  assert.equal(status, 201, text);
  const { user } = JSON.parse(text).token;
  assert.equal(user.name, openidUser.preferred_username);
  assert.equal(user.domain.name, "staff");
  assert.equal(user["OS-FEDERATION"].groups.length, 1);
});

test("Another client's token, an unknown token and claims without a token are refused", async () => {
  for (const headers of [
    { authorization: `Bearer ${provider.tokenFor("other")}` },
    { authorization: "Bearer unknown" },
    { "oidc-sub": openidUser.sub, "oidc-preferred-username": "mallory" },
  ])
    assert.equal((await exchange(headers)).status, 401, JSON.stringify(headers));
});

test("Horizon logs a user in through the provider", async (context) => {
  const browser = await openBrowser(provider.certificate);
  context.after(() => browser.close());
  await inNewPage(browser, async (page) => {
    await page.goto(`${urls.horizon}/auth/login/`);
    const [choice] = await page.$$eval("#id_auth_type option", (options) =>
      options.filter(({ text }) => text === "staff").map(({ value }) => value),
    );
    await page.select("#id_auth_type", choice!);
    await page.click("#loginBtn");
    await page.waitForSelector(".user-name");
    assert.equal(await page.$eval(".user-name", (name) => name.textContent), openidUser.preferred_username);
    assert.match(await page.content(), new RegExp(project));
  });
});
