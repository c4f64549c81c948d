// @needs empty-cluster
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { type Checkout, cloneProject } from "../support/checkout";
import { password, type Registry, startRegistry, username } from "../support/registry";

let checkout: Checkout;
let registry: Registry;
before(async () => {
  checkout = await cloneProject();
  registry = await startRegistry();
});
after(async () => {
  await checkout?.remove();
  registry?.stop();
});

const logIn = (secret: string) =>
  checkout.shell(
    `pulumi config set --stack aio --secret --path genestack:imageRegistryLogin.password ${secret}`,
  );

test("A cluster that has only a registry with a log-in: a wrong password is told, with the right one the cloud comes up", async () => {
  const { make, shell } = checkout;
  const cloud = `${registry.host}/cloud`;
  assert.equal((await make("tools")).code, 0);
  await shell(`genestack images push ${cloud} --stack aio`, registry.login(password));
  await shell(`
    pulumi config set --stack aio genestack:imageRegistry ${cloud}
    pulumi config set --stack aio --path genestack:imageRegistryLogin.username ${username}`);

  await logIn("wrong");
  const refused = await make("up");
  assert.notEqual(refused.code, 0);
  assert.match(refused.stderr, /registry \S+ denies user operator/);

  await logIn(password);
  const accepted = await make("up");
  assert.equal(accepted.code, 0, accepted.stdout.slice(-5000) + accepted.stderr);
  const images = await shell("kubectl get pods -A -o jsonpath='{.items[*].spec.containers[*].image}'");
  assert.deepEqual(
    images.split(" ").filter((image) => !image.startsWith(`${cloud}/`)),
    [],
  );
  assert.match(await shell("openstack token issue -f value -c id"), /\w/);
});
