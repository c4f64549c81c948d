import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { run } from "../../lib/run";
import { pythonOf } from "../../local/catalogue/environments";
import { listPolicies } from "../../local/catalogue/policies";
import { policyCatalogue, rulesIn } from "../../releases/catalogue/policies";
import { parsePolicy } from "../../releases/catalogue/policy-language";
import { mayPass, roles } from "../support/policies";
import { deployedEnforcers } from "../unit/openstack/enforcers";

const known = policyCatalogue();

for (const release of known.nova!.releases)
  test(`The catalogue has the rules of ${release} as the packages register them, and reads all of them`, async () => {
    const listed = await listPolicies(await pythonOf(release));
    const services = Object.keys(known).filter((service) => known[service]!.releases.includes(release));
    assert.deepEqual(services, listed.map(({ service }) => service).sort());
    for (const { service, rules } of listed) {
      const ours = rulesIn(known[service]!, release);
      assert.deepEqual(
        [...ours.keys()],
        rules.map(({ name }) => name),
        service,
      );
      for (const { name, ...rule } of rules) {
        const place = `${service} ${name}`;
        assert.deepEqual({ ...ours.get(name), releases: undefined }, { ...rule, releases: undefined }, place);
        assert.equal(parsePolicy(rule.default).wrong, undefined, place);
      }
    }
  });

for (const release of known.nova!.releases)
  test(`In ${release}, mayPass reports every rule that oslo.policy grants`, async () => {
    const asked = (await deployedEnforcers(release)).flatMap(({ service, ours, upstream }) =>
      [ours, upstream].flatMap((enforcer) =>
        [roles.reader, roles.member].map((held) => ({ service, enforcer, held })),
      ),
    );
    const input = JSON.stringify(
      asked.map(({ enforcer, held }) => ({ ...enforcer, rules: [...enforcer.rules], roles: held })),
    );
    const output = await run(await pythonOf(release), [join(__dirname, "enforce.py")], {
      input,
      env: { PYTHONWARNINGS: "ignore" },
    });
    const granted: string[][] = JSON.parse(output);
    for (const [index, { service, enforcer, held }] of asked.entries()) {
      const place = `${service}, ${held[0]}`;
      assert.notDeepEqual(granted[index], [], place);
      assert.deepEqual(
        granted[index]!.filter((rule) => !mayPass(enforcer, rule, held)),
        [],
        place,
      );
    }
  });
