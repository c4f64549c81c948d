import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { setTimeout as wait } from "node:timers/promises";
import { kubectl, mariadb, namespace, openstack, secret, up } from "../support/cloud";
import { testFiles } from "../support/nested-tests";
import { failedWhileRenewed } from "../support/renewal";

/* The cloud's servers speak TLS with each other, and nothing else: everything that users do works as before. */

before(() => up({ "genestack:internalTls": "true" }));
after(() => up());

// In processes of their own: imported, their hooks would run while the cloud switches to TLS.
testFiles(["e2e/1-core", "e2e/1-dashboards"], "with internal TLS");

/** Runs Python in a pod of Nova's API, with the authorities that it trusts. */
const inPod = (code: string) =>
  kubectl(
    ...["exec", "-n", namespace, "deployment/nova-api", "-c", "api", "--"],
    ...["/var/lib/openstack/bin/python", "-c", code],
  );

test("Whoever looks into the catalogue finds addresses with TLS alone", async () => {
  const catalogue = await openstack<{ Endpoints: { url: string }[] }[]>("catalog", "list");
  const urls = catalogue.flatMap(({ Endpoints }) => Endpoints.map(({ url }) => url));
  assert.ok(urls.length > 10);
  for (const url of urls) assert.match(url, /^https:/);
});

test("A service refuses who comes without TLS, and vouches for no other name", async () => {
  const answer = (url: string) =>
    inPod(`import requests
try: print(requests.get("${url}", verify="/etc/internal-tls/ca.crt", timeout=10).status_code)
except requests.RequestException as error: print(type(error).__name__)`);
  assert.match(await answer("https://glance-api.openstack.svc:9292/healthcheck"), /^200/);
  assert.match(await answer("http://glance-api.openstack.svc:9292/healthcheck"), /^ConnectionError/);
  assert.match(await answer("https://glance-api:9292/healthcheck"), /^SSLError/);
});

test("The database lets nobody in without TLS, and the services go on", async () => {
  const { password } = await secret("database-root");
  const require = (how: string) => mariadb("root", password!, `SET GLOBAL require_secure_transport=${how}`);
  assert.equal((await require("ON")).code, 0);
  try {
    // After a minute each connection is a new one.
    await wait(70_000);
    for (const list of ["server", "volume", "image", "network", "stack", "secret"])
      await openstack(list, "list");
  } finally {
    await require("OFF");
  }
});

test("Every connection to the queue has TLS", async () => {
  const listed = await kubectl(
    ...["exec", "-n", namespace, "queue-server-0", "-c", "rabbitmq", "--"],
    ...["rabbitmqctl", "list_connections", "user", "ssl", "--formatter=json"],
  );
  const connections = JSON.parse(listed.slice(listed.indexOf("["))) as { user: string; ssl: boolean }[];
  assert.ok(new Set(connections.map(({ user }) => user)).size > 2);
  assert.deepEqual(
    connections.filter(({ ssl }) => !ssl),
    [],
  );
});

test("The cache keeps what it is given", async () => {
  const code = `import pymemcache
client = pymemcache.Client(("cache-proxy.openstack.svc", 11211), timeout=5)
client.set("drill", b"kept"); print(client.get("drill").decode(), int(client.stats()[b"get_hits"]) > 10)`;
  assert.equal((await inPod(code)).trim(), "kept True");
});

test("No call fails while a service's certificate is renewed", async () => {
  const serial = async () =>
    (
      await inPod(`import ssl, socket
context = ssl.create_default_context(cafile="/etc/internal-tls/ca.crt")
with socket.create_connection(("keystone-api.openstack.svc", 5000)) as plain:
    with context.wrap_socket(plain, server_hostname="keystone-api.openstack.svc") as secure:
        print(secure.getpeercert()["serialNumber"])`)
    ).trim();
  // The node brings it to the pod within a minute or two, whose proxy looks once a minute.
  assert.deepEqual(await failedWhileRenewed("keystone-tls", serial, 300), []);
});

test("Turned off, it is as before", async () => {
  await up();
  const catalogue = await openstack<{ Endpoints: { interface: string; url: string }[] }[]>("catalog", "list");
  const internal = catalogue.flatMap(({ Endpoints }) =>
    Endpoints.filter((one) => one.interface === "internal"),
  );
  for (const { url } of internal) assert.match(url, /^http:/);
  for (const list of ["server", "volume", "image", "network", "stack", "secret"])
    await openstack(list, "list");
});
