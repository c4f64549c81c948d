import assert from "node:assert/strict";
import { test } from "node:test";
import { checkAccountsCanChange } from "../../../components/infrastructure/password-guard";

const metadata = { name: "database" };
const galera = (readyReplicas) => [
  { apiVersion: "k8s.mariadb.com/v1alpha1", kind: "MariaDB", metadata },
  { apiVersion: "apps/v1", kind: "StatefulSet", metadata, spec: { replicas: 3 }, status: { readyReplicas } },
];

test("No database password changes while a Galera node is down", () => {
  assert.throws(
    () => checkAccountsCanChange(galera(2)),
    /only 2 of 3 MariaDB nodes[^]*docs\/recover\/lost-nodes.md/,
  );
});

test("Passwords may be created for a cluster that is ready, or has not started", () => {
  for (const live of [galera(3), galera(undefined), galera(3).slice(0, 1), []])
    assert.doesNotThrow(() => checkAccountsCanChange(live));
});
