import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { run } from "../../local/run";
import { defaultServices, type ServiceName } from "../../settings/schema";
import { openstack, up } from "../support/cloud";
import { addServices } from "../support/services";

const further: ServiceName[] = ["designate", "octavia", "magnum", "masakari", "ironic"];

const shell = (script: string) => run("sh", ["-ec", script], { timeout: 600 });

before(async () => {
  await addServices(further);
  await shell(`
    openstack zone create --email admin@example.org kept.example.
    openstack network create kept
    openstack subnet create kept --network kept --subnet-range 192.0.2.0/24
    openstack loadbalancer create --name kept --vip-subnet-id kept --wait
    echo disk | openstack image create kept --property os_distro=fedora-coreos
    openstack coe cluster template create kept --coe kubernetes --image kept --external-network external --flavor m1.small
    openstack baremetal node create --name kept --driver fake-hardware
    template=$(mktemp)
    echo "heat_template_version: wallaby" > "$template"
    openstack stack create --wait --template "$template" kept
    rm "$template"`);
});

after(async () => {
  await shell(`
    openstack stack delete --yes --wait kept
    openstack baremetal node delete kept
    openstack coe cluster template delete kept
    openstack image delete kept
    openstack loadbalancer delete --wait kept
    openstack network delete kept
    openstack zone delete kept.example.`);
  await up();
});

const belongings = () =>
  shell(`
    openstack zone show kept.example. -f value -c id -c status
    openstack loadbalancer show kept -f value -c id -c provisioning_status
    openstack coe cluster template show kept -f value -c uuid
    openstack segment show nodes -f value -c uuid
    openstack baremetal node show kept -f value -c uuid
    openstack stack show kept -f value -c id`);

test("Services that go and come back have all that they had, trusts included", async () => {
  const [had, trusts] = await Promise.all([belongings(), openstack("trust", "list")]);
  assert.notDeepEqual(trusts, []);

  await up({ "genestack:services": defaultServices.filter((name) => name !== "heat") });
  const users = await openstack<any[]>("user", "list", "--domain", "service", "--long");
  const disabled = users.filter(({ Enabled }) => !Enabled).map(({ Name }) => Name);
  for (const name of [...further, "heat"]) assert.ok(disabled.includes(name), name);

  await addServices(further);
  assert.equal(await belongings(), had);
  assert.deepEqual(await openstack("trust", "list"), trusts);
});
