import assert from "node:assert/strict";
import { test } from "node:test";
import { programs, python, skip } from "./python";

/** The domain that the form shows at first, and the one that is sent. */
async function domains(cookies: object, post?: object): Promise<[shown: string, sent?: string]> {
  const script = `
import json, sys
from types import SimpleNamespace as Record
sys.modules.update({
    "django": Record(),
    "django.conf": Record(settings=Record(OPENSTACK_KEYSTONE_DEFAULT_DOMAIN="Default")),
    "django.http": Record(HttpRequest=None, HttpResponse=None),
    "django.urls": Record(re_path=lambda path, view, name: None),
    "openstack_auth": Record(views=Record(login=lambda request: request)),
})
sys.path.insert(0, ${JSON.stringify(programs)})
import horizon_login
cookies, post = json.loads(${JSON.stringify(JSON.stringify([cookies, post ?? null]))})
request = Record(method="GET" if post is None else "POST", COOKIES=cookies, POST=post or {})
seen = horizon_login.login(request)
print(json.dumps([seen.COOKIES["login_domain"], seen.POST.get("domain")]))`;
  const { stdout, stderr } = await python(["-c", script]);
  assert.equal(stderr, "");
  return JSON.parse(stdout);
}

test("the form shows the default domain at first, and then that of the last log-in", { skip }, async () => {
  assert.deepEqual((await domains({}))[0], "Default");
  // What browsers have kept from the time without the field.
  assert.deepEqual((await domains({ login_domain: "" }))[0], "Default");
  assert.deepEqual((await domains({ login_domain: "corp" }))[0], "corp");
});

test("who names no domain is of the default one, whatever the last log-in was", { skip }, async () => {
  assert.deepEqual(await domains({ login_domain: "corp" }, { username: "alice" }), ["corp", "Default"]);
  assert.deepEqual((await domains({}, { username: "alice", domain: "" }))[1], "Default");
  assert.deepEqual((await domains({}, { username: "alice", domain: "corp" }))[1], "corp");
});
