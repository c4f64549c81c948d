// @needs empty-cluster
// @timeout 7200
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { run } from "../../lib/run";
import { versions } from "../../releases/versions";
import { defaultServices } from "../../settings/schema";
import { type Checkout, cloneProject } from "../support/checkout";
import { eventually } from "../support/cloud";
import { project } from "../support/preview";

/* An `aio` of 461eecef, whose stack file named no release, pulls this commit. Each test builds on the previous one. */

const update = "pulumi up --stack aio --yes --non-interactive --suppress-outputs";
const readBootId =
  "ssh -i key -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null root@172.24.4.10 cat /proc/sys/kernel/random/boot_id";

const createStack = (name: string) =>
  checkout.shell(`openstack stack create --wait --template "$TEMPLATE" ${name}`, {
    TEMPLATE: `${project}/test/fixtures/scaling-stack.yaml`,
  });

let checkout: Checkout;
let bootId: string;

before(async () => {
  checkout = await cloneProject();
  await checkout.checkOut("461eecef");
  const { code, stdout, stderr } = await checkout.make("up");
  assert.equal(code, 0, stdout.slice(-5000) + stderr);
  await checkout.shell(`
    openstack keypair create --private-key key key && chmod 600 key
    openstack server create --image tiny --flavor m1.tiny --key-name key --security-group pings \\
      --nic net-id=external,v4-fixed-ip=172.24.4.10 --wait first`);
  await createStack("old");
  bootId = await eventually("a login to the instance", 600, () => checkout.shell(readBootId));
  await checkout.checkOut((await run("git", ["rev-parse", "HEAD"], { cwd: project })).trim());
});
after(() => checkout?.remove());

test("The pulled stack file is refused with the command that continues, and nothing changes", async () => {
  const generations = () =>
    checkout.shell(
      "kubectl get deployments,statefulsets,cronjobs,configmaps -A -o custom-columns=:metadata.name,:metadata.generation -l app.kubernetes.io/managed-by=pulumi",
    );
  const before = await generations();
  const refusal = await checkout.shell(`if ${update} --skip-preview 2>&1; then exit 1; fi`);
  assert.match(refusal, /would upgrade this cloud from 2024\.1/);
  assert.equal(await generations(), before);
  const [, command] = /keep the cloud as it is with `(.*?)`/.exec(refusal)!;
  await checkout.shell(command!);
});

test("One update takes the new code, and keeps the releases and the running instance", async () => {
  // On two cores, writing the state after every step would double the time.
  await checkout.shell(update, { PULUMI_SKIP_CHECKPOINTS: "true" });
  const components = JSON.parse(await checkout.shell("genestack versions --stack aio --json"));
  assert.deepEqual(
    components.flatMap(({ release }) => release ?? []).sort(),
    defaultServices.map((service) => versions[service]).sort(),
  );
  assert.equal(await checkout.shell(readBootId), bootId);
  await checkout.shell("genestack verify --stack aio");
});

test("Heat stacks from before and after the update scale by their trusts, and can be deleted", async () => {
  await createStack("new");
  for (const name of ["old", "new"]) {
    await checkout.shell(`openstack stack resource signal ${name} grow`);
    const size = `openstack stack output show ${name} size -f value -c output_value`;
    await eventually(`${name} has grown`, 120, async () => (await checkout.shell(size)).trim() === "2");
  }
  await checkout.shell("openstack stack delete --yes --wait old new");
});

for (const name of ["advisories", "logins"])
  test(`services/${name} passes on 2024.1`, async (context) => {
    const file = `test/services/${name}.test.ts`;
    const output = await checkout.shell(
      `node --import=tsx --test --test-reporter=spec ${file} 2>&1 || echo FAILED`,
    );
    assert.doesNotMatch(output, /^FAILED$/m, output);
    context.diagnostic(/pass [1-9]\d*/.exec(output)![0]);
  });
