import assert from "node:assert/strict";
import { test } from "node:test";
import { Cache } from "../../../components/infrastructure";
import { record } from "./record";

const values = { image: "memcached:1.6.38", replicas: 3, memory: 1024, priorityClassName: "important" };
const args = { namespace: "openstack", ...values };

test("servers are named one by one", async () => {
  await record((opts) => {
    assert.deepEqual(new Cache("memcached", args, opts).servers, [
      "memcached-0.memcached.openstack.svc:11211",
      "memcached-1.memcached.openstack.svc:11211",
      "memcached-2.memcached.openstack.svc:11211",
    ]);
  });
});

test("the chart gets image, replicas and memory, under the name that the servers have", async () => {
  const { charts } = await record((opts) => void new Cache("memcached", args, opts));
  assert.equal(charts.length, 1);
  assert.deepEqual(
    [charts[0]!.release_name, charts[0]!.namespace, charts[0]!.values],
    ["memcached", "openstack", values],
  );
});

test("with TLS, clients go to a port of their node's proxy for each server", async () => {
  const tls = { proxyImage: "haproxy:3.0", certificate: "cache-tls", trust: "internal-client" };
  const { charts } = await record((opts) => {
    assert.deepEqual(new Cache("memcached", { ...args, tls }, opts).servers, [
      "memcached-proxy.openstack.svc:11211",
      "memcached-proxy.openstack.svc:11212",
      "memcached-proxy.openstack.svc:11213",
    ]);
  });
  assert.deepEqual(charts[0]!.values, { ...values, tls });
});

test("with a proxy but no TLS, only host-network clients use the proxy", async () => {
  const { charts } = await record((opts) => {
    const { servers, nodeServers } = new Cache(
      "cache",
      { ...args, replicas: 2, proxyImage: "haproxy:3.0" },
      opts,
    );
    assert.deepEqual(servers, ["cache-0.cache.openstack.svc:11211", "cache-1.cache.openstack.svc:11211"]);
    assert.deepEqual(nodeServers, ["cache-proxy.openstack.svc:11211", "cache-proxy.openstack.svc:11212"]);
  });
  assert.equal(charts[0]!.values.proxyImage, "haproxy:3.0");
});

test("with a password, clients connect to the servers, and speak TLS themselves", async () => {
  const tls = { certificate: "tokens-tls", trust: "internal-client" };
  const { charts } = await record((opts) => {
    const { servers, login, secrets } = new Cache(
      "tokens",
      { ...args, replicas: 1, tls, password: true },
      opts,
    );
    assert.deepEqual(servers, ["tokens-0.tokens.openstack.svc:11211"]);
    assert.deepEqual(login, {
      service: "tokens.openstack.svc",
      secret: "tokens-login",
      trust: "internal-client",
    });
    assert.deepEqual(Object.keys(secrets), ["tokens-login"]);
    assert.throws(() => new Cache("shared", { ...args, tls }, opts), /has tls but no tls.proxyImage/);
  });
  assert.deepEqual(charts[0]!.values, { ...values, replicas: 1, tls, passwordSecret: "tokens-login" });
});

test("no server at all is refused", async () => {
  await record((opts) => {
    assert.throws(
      () => new Cache("memcached", { ...args, replicas: 0 }, opts),
      /Cache "memcached": replicas is 0/,
    );
  });
});
