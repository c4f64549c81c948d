import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";
import { programs, python, skip } from "./python";
import { SecretServer } from "./secret-server";

let server: SecretServer;

/** Runs a statement in a pod whose first connections are refused. Prints "retry" in place of each pause. */
function runInPod(statement: string, refusals: number, deadline = 60) {
  const program = `import socket, time, keys, backup_keys, restore_points
keys.kubernetes_api.ACCOUNT = ${JSON.stringify(server.account)}
keys.kubernetes_api.DEADLINE = ${deadline}
time.sleep = lambda _: print("retry")
connect, refusals = socket.create_connection, iter(range(${refusals}))
def refuse_first(*arguments, **options):
    if next(refusals, None) is not None:
        raise ConnectionRefusedError(111, "Connection refused")
    return connect(*arguments, **options)
socket.create_connection = refuse_first
${statement}`;
  return python(["-c", program], {
    PYTHONPATH: programs,
    KUBERNETES_SERVICE_HOST: "127.0.0.1",
    KUBERNETES_SERVICE_PORT: `${server.port}`,
    CONNECT_DEADLINE_SECONDS: `${deadline}`,
  });
}

describe("A backup pod", { skip }, () => {
  before(async () => {
    server = await SecretServer.start("backup-key");
  });
  after(() => server.stop());

  test("retries refused connections to the Kubernetes API", async () => {
    for (const statement of [
      'keys.fill("backup-key", "key", "{hex}")',
      'assert backup_keys.read_secret("backup-key")["data"]["key"]',
      'assert backup_keys.wait_for_secret("backup-key")[1]["key"]',
    ]) {
      const { code, stdout, stderr } = await runInPod(statement, 2);
      assert.equal(code, 0, stderr);
      assert.match(stdout, /^retry\nretry\n/);
    }
  });

  test("does not retry a request that the Kubernetes API has rejected", async () => {
    const statement = 'keys.kubernetes_api.read = lambda _: "wrong"; backup_keys.read_secret("backup-key")';
    const { code, stdout, stderr } = await runInPod(statement, 0, 2);
    assert.deepEqual([code, stdout], [1, ""]);
    assert.match(stderr, /HTTP Error 401/);
  });

  test("names the address and the likely cause at the deadline", async () => {
    const address = `127.0.0.1:${server.port}`;
    for (const [statement, peer] of [
      ['backup_keys.read_secret("backup-key")', "the Kubernetes API"],
      [`restore_points.flush("${address}")`, "memcached"],
    ] as const) {
      const { code, stderr } = await runInPod(statement, 1, 0);
      assert.equal(code, 1);
      assert.match(stderr, RegExp(`Cannot connect to ${peer} at ${address} after 0 s: .*NetworkPolicy`, "s"));
    }
  });
});
