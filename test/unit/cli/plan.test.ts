import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { consequencesOf } from "../../../cli/plan/consequences";
import { encryptedChanges } from "../../../cli/plan/preview";
import { foldedObjects, textOf } from "../../../cli/plan/text";

const configMap = (value: string) => ({
  apiVersion: "v1",
  kind: "ConfigMap",
  metadata: { name: "nova-conf-0123456789ab" },
  data: { "nova.conf": `[DEFAULT]\nhost = ${value}\n` },
});
const changes = [{ before: configMap("a"), after: configMap("<!-- *b*") }];

test("In a comment, values are text and hide nothing that follows", () => {
  const found = consequencesOf({ changes, added: [], removed: [] });
  assert.match(textOf("base", found, true), /host: a -> &#60;!-- &#42;b&#42;$/);
  assert.match(textOf("base", found), /host: a -> <!-- \*b\*$/);
});

test("The objects are folded away, as many as a comment holds", () => {
  assert.equal(foldedObjects([]), "");
  assert.match(foldedObjects(changes), /<details>.*\n! ConfigMap nova-conf\n.*<\/details>$/s);
  assert.match(foldedObjects(Array(1000).fill(changes[0])), /\nand 600 more\n/);
});

/** What is said of one object whose specification changes. */
function told(kind: string, name: string, spec: object, change: object): string {
  const before = { apiVersion: "v1", kind, metadata: { name }, spec };
  const changes = [{ before, after: { ...before, spec: { ...spec, ...change } } }];
  return textOf("base", consequencesOf({ changes, added: [], removed: [] }));
}

test("A server that restarts says what clients notice, and for how long", () => {
  const patch = { env: [{ name: "TZ", value: "UTC" }] };
  assert.match(
    told("MariaDB", "database", { replicas: 1 }, patch),
    /all services wait or fail for up to \d+ s$/,
  );
  assert.equal(
    told("RabbitmqCluster", "queue", { replicas: 3, image: "a" }, { image: "b" }),
    "Restarts\n- queue: nodes, one pod at a time; messages wait for up to 10 s\n\nImages\n- queue: a -> b",
  );
});

test("A change that restarts nothing is not told as none", () => {
  assert.equal(
    told("CronJob", "backup-points", {}, { suspend: true }),
    "Changes without a restart\n- CronJob backup-points",
  );
});

test("More memory for the database is a size", () => {
  const memory = (memory: string) => ({ resources: { requests: { memory } } });
  assert.match(
    told("MariaDB", "database", memory("4Gi"), memory("8Gi")),
    /^Sizes\n- database, memory per node: 4Gi -> 8Gi$/m,
  );
});

test("A change of an encrypted setting is not told as none", (context) => {
  const parent = mkdtempSync(join(tmpdir(), "genestack-plan-"));
  context.after(() => rmSync(parent, { recursive: true }));
  const checkout = (name: string) => {
    const config = {
      "genestack:region": name,
      "genestack:imageRegistryLogin": { username: name, password: { secure: "v1:a" } },
      "genestack:domain": { secure: "v1:b" },
    };
    mkdirSync(join(parent, name));
    writeFileSync(join(parent, name, "Pulumi.base.yaml"), JSON.stringify({ config }));
    return join(parent, name);
  };
  const encrypted = encryptedChanges(checkout("old"), checkout("new"), "base");
  assert.equal(
    textOf("base", consequencesOf({ changes: [], added: [], removed: [], encrypted })),
    "Changed encrypted settings, which this plan does not cover\n- genestack:imageRegistryLogin",
  );
});
