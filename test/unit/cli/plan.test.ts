import assert from "node:assert/strict";
import { test } from "node:test";
import { consequencesOf } from "../../../cli/plan/consequences";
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
