// @needs cloud
import assert from "node:assert/strict";
import { test } from "node:test";
import { pythonIn } from "../support/in-pod";

/** Runs Python with the deployed Horizon's settings. */
const withSessions = (script: string) =>
  pythonIn(
    "deployment/horizon-dashboard",
    `
import django
django.setup()
from django.conf import settings
from django.contrib.sessions.backends.cache import SessionStore
def create():
    session = SessionStore()
    session["user"] = "admin"
    session.create()
    return session.session_key
${script}`,
  );

test("While a memcached pod is down, every thread finds the new sessions", async () => {
  const found = await withSessions(`
from concurrent.futures import ThreadPoolExecutor
settings.CACHES["default"]["LOCATION"].append("127.0.0.1:1")
def load_in_new_thread(key):
    return ThreadPoolExecutor().submit(lambda: SessionStore(key).load()).result()
print(sum("user" in load_in_new_thread(create()) for _ in range(50)))`);
  assert.equal(found, "50");
});

test("Logins work again 10 s after every memcached pod was down", async () => {
  const user = await withSessions(`
import socket, time, unittest.mock
with unittest.mock.patch("socket.getaddrinfo", side_effect=socket.gaierror):
    unittest.TestCase().assertRaisesRegex(RuntimeError, "cache is unavailable", create)
time.sleep(10.5)
print(SessionStore(create())["user"])`);
  assert.equal(user, "admin");
});
