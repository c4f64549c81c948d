import assert from "node:assert/strict";
import { type Case, expect, logIn, requestToken, type Session, uniqueName } from "./cases";

/* Keystone deletes a user's credentials and trusts with the user, so these cases need no cleanup. */

const applicationCredential = ({ call, user }: Session, fields: object = {}) =>
  call("identity", `POST /users/${user}/application_credentials`, {
    application_credential: { name: uniqueName(), ...fields },
  });

async function applicationLogin(owner: Session, fields?: object): Promise<{ id: string; secret: string }> {
  const { id, secret } = (await expect(201, applicationCredential(owner, fields))).application_credential;
  return { id, secret };
}

const asApplication = async (owner: Session, fields?: object): Promise<Session> =>
  logIn({ application_credential: await applicationLogin(owner, fields) });

const withAccessRules = (owner: Session, ...rules: [service: string, path: string][]): Promise<Session> =>
  asApplication(owner, { access_rules: rules.map(([service, path]) => ({ service, path, method: "GET" })) });

const ec2Credential = ({ call, user }: Session, project: string) =>
  call("identity", `POST /users/${user}/credentials/OS-EC2`, { tenant_id: project });

const credential = ({ call, user }: Session, fields: object = {}) =>
  call("identity", "POST /credentials", {
    credential: { user_id: user, type: "cert", blob: "secret", ...fields },
  });

const trust = ({ call, user, project }: Session, trustee: Session) =>
  call("identity", "POST /OS-TRUST/trusts", {
    trust: {
      trustor_user_id: user,
      trustee_user_id: trustee.user,
      project_id: project,
      roles: [{ name: "member" }],
      impersonation: true,
      allow_redelegation: true,
    },
  });

async function asTrustee(trustor: Session, trustee: Session): Promise<Session> {
  const { id } = (await expect(201, trust(trustor, trustee))).trust;
  return logIn({ token: { id: trustee.token } }, { "OS-TRUST:trust": { id } });
}

const cases: Record<string, Case["run"]> = {
  "OSSA-2026-005: a restricted application credential creates no EC2 credential": async ({ alice }) => {
    const restricted = await asApplication(alice);
    await expect(403, ec2Credential(restricted, alice.project));
    const blob = JSON.stringify({ access: uniqueName(), secret: "secret" });
    await expect(403, credential(restricted, { type: "ec2", blob, project_id: alice.project }));
    await expect(201, ec2Credential(alice, alice.project));
  },

  "OSSA-2026-015: a request body does not replace the policy target": async ({ alice, bob }) => {
    const read = `GET /credentials/${(await expect(201, credential(alice))).credential.id}`;
    const target = { credential: { user_id: bob.user } };
    for (const body of [{ target }, { "target.credential.user_id": bob.user }, { "": { target } }])
      await expect(403, bob.call("identity", read, body));
    const keys = `GET /users/${alice.user}/credentials/OS-EC2`;
    await expect(403, bob.call("identity", keys, { user_id: bob.user }));
    await expect(200, alice.call("identity", read));
    await expect(200, alice.call("identity", keys));
  },

  "OSSA-2026-015: a user creates no credential for another user": async ({ alice, bob }) => {
    await expect(403, credential(bob, { user_id: alice.user }));
    for (const key of ["user-id", "user:id"]) await expect(400, credential(bob, { [key]: alice.user }));
    await expect(201, credential(bob, { "issued-by": "bob" }));
  },

  "OSSA-2026-015: an application credential logs in only as its owner": async ({ alice, bob }) => {
    const login = await applicationLogin(bob);
    const naming = ({ user }: Session) =>
      requestToken({ application_credential: { ...login, user: { id: user } } });
    // Our wrapper refuses the login, and upstream's fix ignores the user.
    const { status, json } = await naming(alice);
    if (status !== 401) assert.equal(json.token.user.id, bob.user);
    assert.equal((await expect(201, naming(bob))).token.user.id, bob.user);
  },

  "OSSA-2026-015: a delegated token reaches only its project's credentials": async ({
    alice,
    aliceElsewhere,
    bob,
  }) => {
    const elsewhere = { project_id: aliceElsewhere.project };
    const { id } = (await expect(201, credential(alice, elsewhere))).credential;
    for (const delegate of [
      await asApplication(alice, { unrestricted: true }),
      await asTrustee(alice, bob),
    ]) {
      await expect(403, ec2Credential(delegate, aliceElsewhere.project));
      await expect(403, credential(delegate, elsewhere));
      await expect(403, delegate.call("identity", `GET /credentials/${id}`));
      assert.ok(!(await delegate.call("identity", "GET /credentials")).text.includes(id));
      await expect(201, ec2Credential(delegate, alice.project));
    }
  },

  "OSSA-2026-037: a delegated token creates no delegation that outlives it": async ({ alice, bob }) => {
    await expect(403, trust(await asApplication(alice, { unrestricted: true }), bob));
    const trustee = await asTrustee(alice, bob);
    await expect(403, applicationCredential(trustee));
    // Redelegation, as Heat uses it.
    await expect(201, trust(trustee, bob));
  },

  "OSSA-2026-037: an application credential's token is not exchanged for another": async ({ alice }) => {
    const login = await applicationLogin(alice);
    const { token } = await logIn({ application_credential: login });
    await expect(403, requestToken({ token: { id: token }, application_credential: login }));
    await expect(201, requestToken({ token: { id: alice.token } }));
  },

  "OSSA-2026-050: X-Service-Token does not lift access rules": async ({ alice }) => {
    const { call, token, user } = await withAccessRules(alice, ["identity", "/v3/regions"]);
    for (const forged of ["anything", token])
      await expect(401, call("identity", `GET /users/${user}`, undefined, { "x-service-token": forged }));
    await expect(200, call("identity", "GET /regions"));
  },

  "OSSA-2026-052: an access rule is no regular expression, and does not backtrack": async ({ alice }) => {
    const { call, user } = await withAccessRules(
      alice,
      ["identity", "/v3/(regions)"],
      ["identity", `/v3/regions/${"**a".repeat(20)}b`],
      ["identity", "/v3/users/*"],
    );
    await expect(401, call("identity", "GET /regions"));
    const start = Date.now();
    await expect(401, call("identity", `GET /regions/${"a".repeat(100)}`));
    assert.ok(Date.now() - start < 10_000);
    await expect(200, call("identity", `GET /users/${user}`));
  },
};

export const identityCases: Case[] = Object.entries(cases).map(([name, run]) => ({
  name,
  type: "identity",
  run,
}));
