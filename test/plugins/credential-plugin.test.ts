import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { connect } from "../../lib/kube/client";
import { selfSigned } from "../support/certificate";

const apiVersion = "client.authentication.k8s.io/v1";
const credential = { apiVersion, kind: "ExecCredential", status: { token: "from-the-plugin" } };
const slowPlugin = {
  apiVersion,
  interactiveMode: "Never",
  command: "sh",
  args: ["-c", 'sleep 7; echo "$0"', JSON.stringify(credential)],
};

test("A cluster is read although its credential plugin takes longer than the usual timeout", async (context) => {
  const folder = mkdtempSync(join(tmpdir(), "genestack-credential-plugin-"));
  context.after(() => rmSync(folder, { recursive: true }));
  const keyFile = join(folder, "key");
  const cert = await selfSigned("IP:127.0.0.1", keyFile);
  // kubectl sends credentials only over TLS.
  const server = createServer({ cert, key: readFileSync(keyFile) }, (request, response) =>
    response.end(request.headers.authorization),
  );
  await once(server.listen(0, "127.0.0.1"), "listening");
  context.after(() => server.close());
  const cluster = {
    server: `https://127.0.0.1:${(server.address() as AddressInfo).port}`,
    "certificate-authority-data": btoa(cert),
  };
  const kubeconfig = join(folder, "kubeconfig");
  writeFileSync(
    kubeconfig,
    JSON.stringify({
      clusters: [{ name: "site", cluster }],
      users: [{ name: "operator", user: { exec: slowPlugin } }],
      contexts: [{ name: "site", context: { cluster: "site", user: "operator" } }],
      "current-context": "site",
    }),
  );

  const answer = await connect([`--kubeconfig=${kubeconfig}`])(["get", "--raw=/version"], { timeout: 5 });

  assert.equal(answer, "Bearer from-the-plugin");
});
