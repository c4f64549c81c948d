import assert from "node:assert/strict";
import { createPrivateKey, X509Certificate } from "node:crypto";
import { test } from "node:test";
import { programs, python, skip } from "./python";
import { SecretServer } from "./secret-server";

/** Runs the program, whose certificates for controllers last so many days; gives what the Secret has then. */
async function fill(secret: SecretServer, days = 90): Promise<Record<string, string>> {
  const program = [
    "import amphora_certificates as program",
    `program.keys.kubernetes_api.ACCOUNT = ${JSON.stringify(secret.account)}`,
    `program.CLIENT_DAYS = ${days}`,
    `program.main("${secret.name}")`,
  ];
  const env = {
    PYTHONPATH: programs,
    KUBERNETES_SERVICE_HOST: "127.0.0.1",
    KUBERNETES_SERVICE_PORT: `${secret.port}`,
  };
  const { code, stderr } = await python(["-c", program.join("\n")], env);
  assert.equal(code, 0, stderr);
  return Object.fromEntries(Object.entries(secret.data!).map(([name, value]) => [name, atob(value)]));
}

test(
  "The controllers' certificate is renewed in time, and nothing else ever changes",
  { skip },
  async (context) => {
    const secret = await SecretServer.start("octavia-amphora");
    context.after(() => secret.stop());
    const { "client.pem": old, ...first } = await fill(secret, 59);
    const { "client.pem": renewed, ...second } = await fill(secret);
    assert.notEqual(renewed, old);
    assert.deepEqual(second, first);
    assert.match(first.passphrase!, /^\w{32}$/);

    const client = new X509Certificate(renewed!);
    assert.ok(client.checkPrivateKey(createPrivateKey(renewed!)));
    assert.ok(client.verify(new X509Certificate(first["client-ca.crt"]!).publicKey));
    assert.ok(!client.verify(new X509Certificate(first["server-ca.crt"]!).publicKey));

    await fill(secret);
    assert.equal(secret.patches.length, 2);
  },
);
