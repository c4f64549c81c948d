import assert from "node:assert/strict";
import { test } from "node:test";
import { unwatchedWarnings } from "../../../components/checks/operators";
import { errorOf } from "../../../lib/kube/error";
import { textOf } from "../../support/checks";

async function kubectl([, resource]) {
  if (resource.startsWith("mariadbs.")) {
    const items = ["openstack", "shop", "shop", "wiki"].map((namespace) => ({ metadata: { namespace } }));
    return JSON.stringify({ items });
  }
  throw errorOf("get", "the server doesn't have a resource type", "");
}

const warningsWith = (mariadbOperator: object) =>
  unwatchedWarnings({ mariadbOperator, rabbitmqOperators: {} }, kubectl);

test("Namespaces with databases that the operator does not watch are named once, with the setting", async () => {
  const [warning, ...others] = await warningsWith({});
  assert.match(textOf(warning), /in: shop, wiki\n.*genestack:mariadbOperator\.extraNamespaces/);
  assert.deepEqual(others, []);
});

test("There is no warning if they are listed", async () => {
  assert.deepEqual(await warningsWith({ extraNamespaces: ["shop", "wiki"] }), []);
});
