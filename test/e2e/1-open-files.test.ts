// @needs cloud
import assert from "node:assert/strict";
import { test } from "node:test";
import { sql } from "../support/cloud";
import { openFilesLimit } from "../support/processes";

/* The local cluster starts containers with a low limit of open files, as containerd 2 does. ovn-northd keeps it. */

const servers = {
  Envoy: /^envoy --service-cluster/,
  libvirtd: /^libvirtd /,
  "OVN's databases": /^ovsdb-server --config-file/,
  "ovs-vswitchd": /^ovs-vswitchd /,
};

for (const [name, pattern] of Object.entries(servers))
  test(`The limit of open files is raised for ${name}`, () => {
    const [initial, limit] = [/^ovn-northd /, pattern].map(openFilesLimit);
    assert.ok(limit > initial, `${limit}, from ${initial}`);
  });

test("MariaDB may open a file for each connection and table", async () => {
  const needed = await sql(
    "SELECT @@max_connections + COUNT(*) FROM information_schema.innodb_sys_tablespaces",
  );
  const limit = openFilesLimit(/^mariadbd /);
  assert.ok(limit > Number(needed), `${limit} for ${needed}`);
});
