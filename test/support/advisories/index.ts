import { randomUUID } from "node:crypto";
import type { TestContext } from "node:test";
import { expect, logIn, logInAsAdmin, type Session, uniqueName, type Users } from "./cases";
import { computeCases } from "./compute";
import { identityCases } from "./identity";
import { optionalServiceCases } from "./optional-services";
import { storageCases } from "./storage";

const cases = [...identityCases, ...storageCases, ...computeCases, ...optionalServiceCases];

async function createUsers(admin: Session, context: TestContext): Promise<Users> {
  const create = async (kind: string, fields: object = {}): Promise<string> => {
    const body = { [kind]: { name: uniqueName(), domain_id: "default", ...fields } };
    const { id } = (await expect(201, admin.call("identity", `POST /${kind}s`, body)))[kind];
    context.after(() => expect(204, admin.call("identity", `DELETE /${kind}s/${id}`)));
    return id;
  };
  const password = randomUUID();
  const [role] = (await expect(200, admin.call("identity", "GET /roles?name=member"))).roles;
  const join = async (user: string, project: string): Promise<Session> => {
    await expect(204, admin.call("identity", `PUT /projects/${project}/users/${user}/roles/${role.id}`));
    return logIn({ password: { user: { id: user, password } } }, { project: { id: project } });
  };
  const home = await create("project");
  const alice = await create("user", { password });
  return {
    admin,
    alice: await join(alice, home),
    aliceElsewhere: await join(alice, await create("project")),
    bob: await join(await create("user", { password }), home),
  };
}

/**
 * Runs a subtest for each closed advisory of the services in the running cloud's service catalog: the request that the advisory
 * describes is refused, and its legitimate form works.
 *
 * @param release the cloud's OpenStack release
 */
export async function checkAdvisories(context: TestContext, release: string): Promise<void> {
  const users = await createUsers(await logInAsAdmin(), context);
  for (const { name, type, until = release, run } of cases) {
    if (!users.admin.urls[type] || release > until) continue;
    await context.test(name, async (subtest) => {
      const steps: (() => Promise<unknown>)[] = [];
      subtest.after(async () => {
        for (const step of steps) await step();
      });
      await run(users, (step) => steps.unshift(step));
    });
  }
}
