import assert from "node:assert/strict";
import { test } from "node:test";
import type { Change } from "../../../cli/plan/changes";
import { consequencesOf } from "../../../cli/plan/consequences";
import { textOf } from "../../../cli/plan/text";
import { definitions } from "../../../components/openstack/definitions";
import { resourcesFile } from "../../../components/resources/settings";
import type { ServiceDefinition } from "../../../components/service/definition";
import { queueArguments } from "../../../components/service/lasting";
import { catalogue, groupKey } from "../../../releases/catalogue/catalogue";

/* The part of a plan that says what cannot be undone. */

const file = (service: string, name: string, text: string) => ({
  apiVersion: "v1",
  kind: "ConfigMap",
  metadata: { name: `${service}-${name}`, labels: { "app.kubernetes.io/instance": service } },
  data: { [name]: text },
});

function told(changes: Change[], added: string[] = []): string {
  const parts = textOf("base", consequencesOf({ changes, added, removed: [] })).split("\n\n");
  return parts.find((part) => part.startsWith("Not undone"))?.replace(/.*\n/, "") ?? "";
}

const edit = (service: string, name: string, before: string, after: string): Change => ({
  before: file(service, name, before),
  after: file(service, name, after),
});

test("An option whose value outlives it is named when it is set, and when it is removed", () => {
  const [unset, set] = ["[DEFAULT]\n", "[security_compliance]\npassword_expires_days = 90\n"];
  const expected =
    /^- keystone \[security_compliance\] password_expires_days: passwords keep the expiry date .*$/;
  assert.match(told([edit("keystone", "keystone.conf", unset, set)]), expected);
  assert.match(told([edit("keystone", "keystone.conf", set, unset)]), expected);
  assert.equal(told([edit("keystone", "keystone.conf", set, `${set}lockout_duration = 5\n`)]), "");
});

test("It is named in a new file, but not in a new service or when it only moves to another file", () => {
  const text = "[libvirt]\nimages_type = raw\n";
  const added = { after: file("nova", "nova-compute-fast.conf", text) };
  assert.match(told([added]), /^- nova \[libvirt\] images_type: instances keep/);
  assert.equal(told([added], ["nova"]), "");
  assert.equal(told([added, edit("nova", "nova.conf", text, "")]), "");
});

test("The arguments of queues are named for the one service that changes them", () => {
  const text = "[oslo_messaging_rabbit]\nrabbit_quorum_delivery_limit = 3\n";
  assert.match(told([edit("heat", "heat.conf", "", text)]), /^- heat .*: existing RabbitMQ queues [^\n]*$/);
});

test("A price that is removed is named, and one that only changes is not", () => {
  const prices = (priced: object) => JSON.stringify({ instance: { flavor_name: priced } });
  const change = (after: object) =>
    told([edit("cloudkitty", "prices.json", prices({ a: 1, b: 2 }), prices(after))]);
  assert.match(
    change({ a: 1 }),
    /^- genestack:cloudkitty\.prices \(instance\.flavor_name\.b\): .*still charged/,
  );
  assert.equal(change({ a: 1, b: 3 }), "");
});

test("A setting with a file for each of its parts names the part", () => {
  assert.match(
    told([{ before: file("keystone", "keystone.corp.conf", "[ldap]\n") }]),
    /^- genestack:keystone\.domains \(corp\): /,
  );
});

test("The address of a bridge is named", () => {
  const vswitchd = (...command: string[]) => ({
    apiVersion: "apps/v1",
    kind: "DaemonSet",
    metadata: { name: "ovn-vswitchd" },
    spec: { template: { spec: { containers: [{ name: "vswitchd", command }] } } },
  });
  const daemon = ["ovs-vswitchd", "--unixctl=/run/openvswitch/vswitchd.ctl"];
  assert.match(
    told([{ before: vswitchd("br-ex=172.24.4.1/24", ...daemon), after: vswitchd(...daemon) }]),
    /^- genestack:neutron\.providerNetworks \(br-ex=172\.24\.4\.1\/24\): .*until the node reboots$/,
  );
});

test("A change whose reverse would be refused is named", () => {
  const queue = (replicas: number, storage: string) => ({
    apiVersion: "rabbitmq.com/v1beta1",
    kind: "RabbitmqCluster",
    metadata: { name: "queue" },
    spec: { replicas, persistence: { storage } },
  });
  const text = told([{ before: queue(3, "20Gi"), after: queue(5, "40Gi") }]);
  assert.match(text, /a later update cannot scale down from 5 to 3 RabbitMQ nodes, because /);
  assert.match(text, /a later update cannot resize volumes from 40Gi to 20Gi, because /);
});

test("Declared resources are named where their removal keeps something", () => {
  const change = (before: object, after: object) =>
    told([edit("resources", resourcesFile, JSON.stringify(before), JSON.stringify(after))]);
  const flavors = { small: { vcpus: 1 } };
  assert.match(
    change({}, { flavors }),
    /^- genestack:resources\.flavors: .*the flavors stay; to delete them/,
  );
  assert.equal(change({ flavors }, { flavors: {} }), "");
  assert.match(change({}, { projects: { lab: {} } }), /^- project lab: .*stays with its quotas$/);
  assert.match(
    change({ aggregates: { rack: { hosts: ["a"] } } }, { aggregates: { rack: {} } }),
    /^- aggregate rack: once hosts is unset/,
  );
});

test("Every listed option exists in a release of its service", () => {
  const services: Pick<ServiceDefinition, "name" | "lasting">[] = [...definitions];
  const listed = [...services, { name: "nova", lasting: [queueArguments] }];
  const unknown = listed.flatMap(({ name, lasting }) => {
    if (!lasting) return [];
    const service = catalogue.service(name)!;
    const files = service.releases.flatMap((release) =>
      service.files(release).map((one) => service.file(one, release)),
    );
    return lasting
      .flatMap((effect) => ("options" in effect ? Object.entries(effect.options) : []))
      .flatMap(([group, options]) =>
        options.filter(
          (option) => !files.some((one) => one?.groups.get(groupKey(group))?.options.has(option)),
        ),
      );
  });
  assert.deepEqual(unknown, []);
});
