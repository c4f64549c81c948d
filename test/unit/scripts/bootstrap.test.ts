import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { programs, python, skip } from "./python";

/**
 * Runs the program with something in place of Keystone that has its users in a dict, and whose own bootstrap does as
 * keystone/cmd/bootstrap.py: it makes user admin, and gives up on one that may not log in.
 */
async function bootstrap(admin: object | undefined, domains: string[] = [], ldap = true, isRerun = false) {
  const script = `
import json, runpy, sys
from types import SimpleNamespace as Record

NotFound = type("NotFound", (Exception,), {})
users = json.loads(${JSON.stringify(JSON.stringify(admin ? { admin } : {}))})
made = ["partners"]
steps = []

def find(known, name):
    if name not in known:
        raise NotFound(name)
    return {"id": name, **known[name]} if isinstance(known, dict) else name

class Bootstrapper:
    admin_username = "admin"
    admin_role_name = "admin"
    def __getattr__(self, name):
        return lambda *_: steps.append(name) or {"id": name}
    def bootstrap(self):
        steps.append("all")
        user = users.setdefault("admin", {"enabled": True, "options": {}})
        assert user["enabled"], "Keystone's own bootstrap has given up"

keystone = Record(
    conf=Record(CONF=Record(identity=Record(default_domain_id="default"))),
    exception=Record(UserNotFound=NotFound, DomainNotFound=NotFound),
    cmd=Record(bootstrap=Record(Bootstrapper=Bootstrapper)),
)
keystone.cmd.cli = Record(main=lambda words: keystone.cmd.bootstrap.Bootstrapper().bootstrap())
identity = Record(
    get_user_by_name=lambda name, domain: find(users, name),
    update_user=lambda id, values: users[id].update(values),
)
resource = Record(
    get_domain_by_name=lambda name: find(made, name),
    create_domain=lambda id, domain: made.append(domain["name"]),
)
catalog = Record(list_services=lambda: [{"type": "${isRerun ? "identity" : "other"}"}])
provider = Record(ProviderAPIs=Record(identity_api=identity, resource_api=resource, catalog_api=catalog))
sys.modules.update({
    "keystone": keystone, "keystone.conf": keystone.conf, "keystone.cmd": keystone.cmd,
    "keystone.common": Record(), "keystone.common.provider_api": provider,
    "keystone.identity": Record(), "keystone.identity.backends": Record(),
    "keystone.identity.backends.ldap": ${ldap ? "Record()" : "None"},
})
sys.path.insert(0, ${JSON.stringify(programs)})
sys.argv = ["bootstrap.py", ${JSON.stringify(JSON.stringify(exempt.options))}, *${JSON.stringify(domains)}]
runpy.run_path(${JSON.stringify(join(programs, "bootstrap.py"))}, run_name="__main__")
print(json.dumps([users["admin"], made, steps]))`;
  return python(["-c", script]);
}

const exempt = { enabled: true, options: { ignore_password_expiry: true } };

test(
  "user admin is exempt from rules for people's passwords, new or locked out by them",
  { skip },
  async () => {
    for (const admin of [undefined, { enabled: false, options: {} }, exempt]) {
      const { stdout, stderr } = await bootstrap(admin);
      assert.equal(stderr, "");
      assert.deepEqual(JSON.parse(stdout)[0], exempt);
    }
  },
);

test("domains are made before Keystone reads their files, where they are missing", { skip }, async () => {
  const { stdout } = await bootstrap(exempt, ["partners", "corp"]);
  assert.deepEqual(JSON.parse(stdout)[1], ["partners", "corp"]);
});

test("an image without LDAP ends it before anything changes, with the remedy", { skip }, async () => {
  const { code, stdout, stderr } = await bootstrap(undefined, ["corp"], false);
  assert.deepEqual([code, stdout], [1, ""]);
  assert.match(stderr, /^Keystone's image has no LDAP: .*\n {2}fix: set genestack:keystone\.image/);
});

test(
  "a rerun sets the password and endpoints, and leaves default and implied roles alone",
  { skip },
  async () => {
    const stepsOf = async (isRerun: boolean): Promise<string[]> =>
      JSON.parse((await bootstrap(exempt, [], true, isRerun)).stdout)[2];
    assert.deepEqual(await stepsOf(false), ["all"]);
    const steps = await stepsOf(true);
    assert.ok(steps.includes("_bootstrap_admin_user") && steps.includes("_bootstrap_catalog"), steps.join());
    assert.deepEqual(
      steps.filter((step) => /^all$|_role$/.test(step)),
      [],
    );
  },
);
