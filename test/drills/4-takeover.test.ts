// @needs empty-cluster
// @timeout 10800
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { get } from "node:https";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { run } from "../../lib/run";
import { defaultServices } from "../../settings/schema";
import { type Checkout, cloneProject } from "../support/checkout";
import { project } from "../support/preview";

/** The last release, whose clouds every later commit takes over. */
const released = "8a40adf";

let checkout: Checkout;
before(async () => void (checkout = await cloneProject()));
after(() => checkout?.remove());

/** What users have in the cloud, as far as it must not change. */
async function belongings() {
  const { shell } = checkout;
  const json = async (command: string) => JSON.parse(await shell(`openstack ${command} --format json`));
  return {
    user: await json("user show alice"),
    network: (await json("network show private")).id,
    image: await shell("openstack image save cirros --file saved; sha256sum < saved"),
    volume: (await json("volume show data")).status,
    secret: await json("secret get --payload $(cat secret)"),
    servers: (await json("server list --all-projects")).length,
  };
}

/** What holds its data. */
async function holders(): Promise<string[]> {
  const uids =
    "kubectl get mariadb,rabbitmqcluster,pvc -A -o jsonpath='{range .items[*]}{.metadata.uid} {end}'";
  return (await checkout.shell(uids)).trim().split(" ");
}

async function up(...variables: string[]): Promise<string> {
  const { code, stdout, stderr } = await checkout.make("up", ...variables);
  assert.equal(code, 0, stdout.slice(-5000) + stderr);
  return stdout;
}

test("A cloud of the last release is taken over whole, and its tokens go on", async () => {
  const { folder, shell, checkOut } = checkout;
  await checkOut(released);
  await up();
  await shell(`
    openstack user create alice --domain default
    openstack network create private
    openstack subnet create private --network private --subnet-range 192.0.2.0/24
    head -c 3000000 /dev/urandom > image
    openstack image create cirros --file image --disk-format raw --container-format bare
    openstack volume create data --size 1
    openstack secret store --name kept --payload 'a secret' -f value -c 'Secret href' > secret
    openstack server create kept --flavor m1.tiny --image cirros --network private --wait
    openstack token issue -f value -c id > token`);
  const before = await belongings();
  const heldBy = await holders();

  await checkOut((await run("git", ["rev-parse", "HEAD"], { cwd: project })).trim());
  await shell("pulumi config rm genestack:release --stack aio");
  const said = await up();

  assert.deepEqual(await belongings(), before);
  // There are others beside them.
  const now = await holders();
  assert.deepEqual(
    heldBy.filter((uid) => !now.includes(uid)),
    [],
  );
  // It was a row in Nova's database.
  assert.match(said, /will be in state ERROR:\n\s+\S+ kept\n/);
  await shell("openstack server rebuild --image tiny --wait kept");
  assert.equal(JSON.parse(await shell("openstack server show kept --format json")).status, "ACTIVE");
  const { keystone } = JSON.parse(await shell("pulumi stack output endpoints --stack aio --json"));
  const token = readFileSync(join(folder, "token"), "utf8").trim();
  const headers = { "X-Auth-Token": token, "X-Subject-Token": token };
  // Of that cloud: this process trusts the authority of the project's own.
  const ca = readFileSync(join(folder, ".genestack/authority.crt"));
  const status = await new Promise((done, fail) =>
    get(`${keystone}/auth/tokens`, { headers, ca }, ({ statusCode }) => done(statusCode)).on("error", fail),
  );
  assert.equal(status, 200);
});

const further = ["designate", "octavia", "magnum", "masakari", "ironic"];

/** Changes one line of the stack's file, and updates the cloud. */
async function choose(services: string[]): Promise<void> {
  const file = join(checkout.folder, "Pulumi.aio.yaml");
  const line = `  genestack:services: [${services.join(", ")}]\n`;
  writeFileSync(
    file,
    readFileSync(file, "utf8").replace(/(?<=config:\n)( {2}genestack:services: .*\n)?/, line),
  );
  // Writing the state at each of hundreds of steps would take most of the time.
  await up("PULUMI_SKIP_CHECKPOINTS=true");
}

test("It gets further services by one line, and loses nothing when they go and come back", async () => {
  const { shell } = checkout;
  const before = await belongings();
  await choose([...defaultServices, ...further]);
  await shell(`
    openstack zone create --email admin@example.org kept.example.
    openstack loadbalancer create --name kept --vip-subnet-id private --wait
    echo disk | openstack image create kept --property os_distro=fedora-coreos
    openstack coe cluster template create kept --coe kubernetes --image kept --external-network external --flavor m1.small
    openstack baremetal node create --name kept --driver fake-hardware
    echo "heat_template_version: wallaby" > template
    openstack stack create --wait --template template kept`);
  const furtherBelongings = () =>
    shell(`
      openstack zone show kept.example. -f value -c id
      openstack loadbalancer show kept -f value -c id -c provisioning_status
      openstack coe cluster template show kept -f value -c uuid
      openstack segment show nodes -f value -c uuid
      openstack baremetal node show kept -f value -c uuid
      openstack stack show kept -f value -c id`);
  const trustList = () => shell("openstack trust list -f value");
  const [had, trusts] = [await furtherBelongings(), await trustList()];
  assert.notEqual(trusts.trim(), "");

  // Heat goes as well, whose stacks work by trusts to its user.
  await choose(defaultServices.filter((name) => name !== "heat"));
  assert.deepEqual(await belongings(), before);
  const users = await shell("openstack user list --domain service --long -f value -c Name -c Enabled");
  for (const name of [...further, "heat"]) assert.match(users, new RegExp(`^${name} False$`, "m"));

  await choose([...defaultServices, ...further]);
  assert.deepEqual([await furtherBelongings(), await trustList()], [had, trusts]);
});
