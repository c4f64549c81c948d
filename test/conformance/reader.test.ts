import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { find, kubectl, list } from "../../lib/kube/client";
import { connectReader } from "../../lib/kube/reader";
import { project } from "../../lib/paths";
import { attempt, run } from "../../lib/run";
import { useApiServer } from "../support/api-server";
import { eventually } from "../support/cloud";

useApiServer();

const fields = "--show-managed-fields";
const reads = [
  (client) => list(client, "configmaps,serviceaccounts", fields),
  (client) => list(client, "ConfigMap.v1.", "--selector=own in (yes)", fields),
  (client) => list(client, "configmaps", "--all-namespaces", "--field-selector=metadata.name=b", fields),
  (client) => list(client, "clusterroles.rbac.authorization.k8s.io", "--namespace=", fields),
  (client) => list(client, "crds"),
  async (client) => (await find(client, "configmap", "a")).data,
  (client) => find(client, "configmaps", "missing"),
  async (client) => JSON.parse(await client(["get", "--raw=/version"])),
];

test("The reader answers as kubectl does, with one process", async (context) => {
  await kubectl(["create", "configmap", "a", "--from-literal=text=grüß"]);
  await kubectl(["create", "configmap", "b", "--namespace=default"]);
  await kubectl(["create", "serviceaccount", "c"]);
  await kubectl(["create", "clusterrole", "d", "--verb=get", "--resource=pods"]);
  await kubectl(["label", "configmap", "a", "own=yes"]);
  const expected = await Promise.all(reads.map((read) => read(kubectl)));
  const [folder, { PATH }] = [mkdtempSync(join(tmpdir(), "genestack-reader-")), process.env];
  const wrapper = `#!/bin/sh\necho "$*" >>${folder}/calls\nPATH='${PATH}' exec kubectl "$@"\n`;
  writeFileSync(join(folder, "kubectl"), wrapper, { mode: 0o755 });
  process.env.PATH = `${folder}:${PATH}`;
  context.after(() => {
    process.env.PATH = PATH;
    rmSync(folder, { recursive: true });
  });

  const reader = connectReader();

  assert.deepEqual(await Promise.all(reads.map((read) => read(reader))), expected);
  assert.match(readFileSync(join(folder, "calls"), "utf8"), /^[^\n]* proxy [^\n]*\n$/);
});

test("Its errors are those of kubectl", async () => {
  const reader = connectReader();
  assert.deepEqual(await list(reader, "mariadbs.k8s.mariadb.com"), []);
  await assert.rejects(reader(["get", "configmap", "missing", "--output=json"]), { reason: "NotFound" });
  const unreachable = connectReader(["--server=https://127.0.0.1:9"]);
  await assert.rejects(list(unreachable, "nodes"), { reason: "Unreachable" });
});

test("Its proxy ends with a process that is killed", async (context) => {
  const folder = mkdtempSync(join(tmpdir(), "genestack-reader-"));
  context.after(() => rmSync(folder, { recursive: true }));
  const script = `require("./lib/kube/reader").connectReader()(["get", "--raw=/version"]).then(() => {
    console.log(fs.readdirSync(process.env.TMPDIR).length);
    process.kill(process.pid, "SIGKILL");
  })`;
  const options = { cwd: project, env: { TMPDIR: folder } };

  assert.equal(
    await attempt("node", ["--require=./lib/typescript.cjs", "--eval", script], options).then(
      ({ stdout }) => stdout,
    ),
    "1\n",
  );

  await eventually("the proxy's end", 10, async () => {
    assert.equal(await run("ls", [folder]), "");
    assert.equal((await attempt("pgrep", ["--full", `unix-socket=${folder}`])).stdout, "");
    return true;
  });
});
