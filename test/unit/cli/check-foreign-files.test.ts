import assert from "node:assert/strict";
import { test } from "node:test";
import { file, run } from "./run";

const check = (...args: string[]) => run("config", "check", ...args);

const rules = {
  "os_compute_api:servers:create": "role:operator",
  "os_compute_api:servers:crate": "role:operator",
};

test("A flat policy file is checked, and imported", async () => {
  const lines = Object.entries(rules).map(([name, rule]) => `"${name}": "${rule}"`);
  for (const path of [file("policy.yaml", ...lines), file("nova.json", JSON.stringify(rules))]) {
    const { code, out } = await check(path, "--service=nova");
    assert.equal(code, 1);
    assert.match(out, /servers:crate.*did you mean[^]*2 options, 1 errors/);
    const { settings } = JSON.parse((await run("config", "import", path, "--service=nova", "--json")).out);
    assert.deepEqual(settings["genestack:nova"].policies, {
      "os_compute_api:servers:create": "role:operator",
    });
  }
  assert.equal((await check(file("policy.yaml", lines[0]), "--service=nova")).code, 0);
});

test("The policies in Helm values are checked", async () => {
  const { code, out } = await check(
    file("values.yaml", JSON.stringify({ conf: { nova: {}, policy: rules } })),
  );
  assert.equal(code, 1);
  assert.match(out, /servers:crate/);
});

test("The file of one program is checked as its service's", async () => {
  const { out } = await check(file("cinder-volume.conf", "[DEFAULT]", "debug = maybe"));
  assert.match(out, /must be true or false\ncinder /);
});

test("A line of a template is called one", async () => {
  const { out } = await check(
    file("nova.conf", "[DEFAULT]", "{% if debug %}", "debug = true", "{% endif %}"),
  );
  assert.match(
    out,
    /:2: error: the line belongs to a template.*\n.*:4: error: the line belongs to a template/,
  );
});

test("A file of which nothing was read fails", async () => {
  for (const path of [file("nova.conf", "# debug = true"), file("Pulumi.empty.yaml", "config: {}")]) {
    const { code, out } = await check(path);
    assert.equal(code, 1);
    assert.match(out, /nothing in it was checked/);
  }
});
