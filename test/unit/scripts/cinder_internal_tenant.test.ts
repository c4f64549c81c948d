import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { programs, python, skip } from "./python";
import { SecretServer } from "./secret-server";

let secret: SecretServer;

before(async () => {
  if (!skip) secret = await SecretServer.start("cinder-internal-tenant");
});
after(() => secret?.stop());

/** Runs the program with a Keystone that knows one user, and a Cinder that has these quotas; returns what they are then. */
async function run(quotas: Record<string, number>) {
  const script = `
import json, sys
from types import SimpleNamespace as Module

class ProjectQuotaNotFound(Exception): pass

quotas = json.loads(sys.argv[2])

def Password(**login):
    assert login == dict(
        auth_url="http://keystone/v3", username="internal", password="of-internal", user_domain_name="service",
        project_name="internal", project_domain_name="service",
    ), login
    return Module(get_access=lambda session: Module(project_id="project-1", user_id="user-1"))

def quota_create(admin, project, resource, limit):
    assert project == "project-1" and resource not in quotas
    quotas[resource] = limit

def quota_update(admin, project, resource, limit):
    if resource not in quotas:
        raise ProjectQuotaNotFound()
    quotas[resource] = limit

sys.modules["keystoneauth1"] = Module()
sys.modules["keystoneauth1.identity"] = Module(v3=Module(Password=Password))
sys.modules["keystoneauth1.session"] = Module(Session=lambda: None)
sys.modules["cinder"] = Module(
    context=Module(RequestContext=None),
    exception=Module(ProjectQuotaNotFound=ProjectQuotaNotFound),
)
sys.modules["cinder.db"] = Module(api=Module(quota_create=quota_create, quota_update=quota_update))
sys.modules["cinder_database"] = Module(connect=lambda: None)
sys.path.insert(0, sys.argv[1])
import cinder_internal_tenant, keys
keys.kubernetes_api.ACCOUNT = ${JSON.stringify(secret.account)}
cinder_internal_tenant.main("cinder-internal-tenant", "internal", "service")
print(json.dumps(quotas))`;
  const { code, stdout, stderr } = await python(["-c", script, programs, JSON.stringify(quotas)], {
    KUBERNETES_SERVICE_HOST: "127.0.0.1",
    KUBERNETES_SERVICE_PORT: `${secret.port}`,
    AUTH_URL: "http://keystone/v3",
    PASSWORD: "of-internal",
  });
  assert.equal(code, 0, stderr);
  return JSON.parse(stdout.trim().split("\n").pop()!) as Record<string, number>;
}

test(
  "the ids of the internal project and user become options, also where others were",
  { skip },
  async () => {
    for (const data of [undefined, { "internal-tenant.conf": "b3RoZXJz" }]) {
      secret.data = data;
      await run({});
      assert.equal(
        Buffer.from(secret.data!["internal-tenant.conf"]!, "base64").toString(),
        "[DEFAULT]\ncinder_internal_tenant_project_id = project-1\ncinder_internal_tenant_user_id = user-1\n",
      );
    }
  },
);

test("the number and size of the copies of images is not the quota's to bound", { skip }, async () => {
  const quotas: Record<string, number>[] = [{}, { volumes: 10, gigabytes: 1000 }];
  for (const before of quotas) assert.deepEqual(await run(before), { volumes: -1, gigabytes: -1 });
});
