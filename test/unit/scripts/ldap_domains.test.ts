import assert from "node:assert/strict";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { programs, python, skip } from "./python";

const given = "[identity]\ndriver = ldap\n";

/** Runs the program for a domain `corp` with these files in its Secret. */
async function complete(secret: Record<string, string>) {
  const folder = mkdtempSync(join(tmpdir(), "genestack-domains-"));
  const [etc, secrets, target] = ["etc", "secrets/corp", "target"].map((name) => join(folder, name));
  for (const one of [etc!, secrets!, target!]) mkdirSync(one, { recursive: true });
  writeFileSync(join(etc!, "keystone.conf"), "[ldap]\n");
  writeFileSync(join(etc!, "keystone.corp.conf"), given);
  for (const [name, text] of Object.entries(secret)) writeFileSync(join(secrets!, name), text);
  const script = `
import pathlib, sys
sys.path.insert(0, ${JSON.stringify(programs)})
import ldap_domains
ldap_domains.GIVEN = pathlib.Path(${JSON.stringify(etc)})
ldap_domains.main(${JSON.stringify(join(folder, "secrets"))}, ${JSON.stringify(target)})`;
  try {
    const { code, stderr } = await python(["-c", script]);
    const file = join(target!, "keystone.corp.conf");
    assert.equal(existsSync(join(target!, "keystone.conf")), false);
    if (!existsSync(file)) return { code, stderr };
    const text = readFileSync(file, "utf8").replaceAll(folder, "");
    return { code, stderr, text, mode: statSync(file).mode & 0o777 };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

test("a domain's file gets the password, as oslo.config reads it, and the authority", { skip }, async () => {
  const { text, mode } = await complete({ password: ' a$user"#\n', "ca.crt": "-----BEGIN" });
  assert.equal(text, `${given}\n[ldap]\npassword = " a$$user"#"\ntls_cacertfile = /secrets/corp/ca.crt\n`);
  assert.equal(mode, 0o600);
});

test("a directory that anybody may read needs no Secret", { skip }, async () => {
  assert.equal((await complete({})).text, `${given}\n[ldap]\n`);
});

test(
  "a password that oslo.config would read as another one is refused, and not shown",
  { skip },
  async () => {
    for (const password of ["hunter\n2", "hunter\\$2"]) {
      const { code, stderr, text } = await complete({ password });
      assert.deepEqual([code, text], [1, undefined]);
      assert.match(
        stderr,
        /corp\/password: Keystone cannot read a password with .*\n {2}fix: set another one/,
      );
      assert.doesNotMatch(stderr, /hunter/);
    }
  },
);
