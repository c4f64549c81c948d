import assert from "node:assert/strict";
import { test } from "node:test";
import { programs, python, skip } from "./python";
import { SecretServer } from "./secret-server";

type Data = Record<string, string>;

const mapValues = (data: Data, change: (value: string) => string): Data =>
  Object.fromEntries(Object.entries(data).map(([key, value]) => [key, change(value)]));

/** The content of a Secret after a restore, which runs twice as it does when its Job is retried. */
async function restored(name: string, backedUp: Data, current: Data): Promise<Data> {
  const server = await SecretServer.start(name);
  try {
    server.data = mapValues(current, btoa);
    const program = `import backup_keys, keys
keys.kubernetes_api.ACCOUNT = ${JSON.stringify(server.account)}
backup_keys.configuration = lambda: {"keys": ["${name}"]}
for _ in range(2): backup_keys.restore(${JSON.stringify({ [name]: mapValues(backedUp, btoa) })})`;
    const { code, stderr } = await python(["-c", program], {
      PYTHONPATH: programs,
      KUBERNETES_SERVICE_HOST: "127.0.0.1",
      KUBERNETES_SERVICE_PORT: `${server.port}`,
    });
    assert.equal(code, 0, stderr);
    return mapValues(server.data, atob);
  } finally {
    server.stop();
  }
}

test("A restore adds old credential keys below the current primary key", { skip }, async () => {
  const keys = await restored(
    "keystone-credential-keys",
    { 0: "c", 7: "a", 8: "b" },
    { 0: "e", 9: "c", 10: "d" },
  );
  assert.deepEqual(keys, { 0: "e", 1: "a", 2: "b", 3: "c", 4: "d" });
});

test("A restore keeps the current fernet keys, and fills an empty Secret", { skip }, async () => {
  const [backedUp, current] = [
    { 0: "b", 1: "a" },
    { 0: "d", 3: "c" },
  ];
  assert.deepEqual(await restored("keystone-fernet-keys", backedUp, current), current);
  assert.deepEqual(await restored("keystone-fernet-keys", backedUp, {}), backedUp);
});

test("A restore keeps Barbican's newer KEK first, and puts the backup's last", { skip }, async () => {
  const file = (lines: string) => ({ "kek.conf": `[simple_crypto_plugin]\n${lines}` });
  const keys = await restored("barbican-kek", file("kek = old=\n"), file("kek=new=\n"));
  assert.deepEqual(keys, file("kek = new=\nkek = old=\n"));
});
