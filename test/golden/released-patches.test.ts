import assert from "node:assert/strict";
import { before, test } from "node:test";
import { objectsOf, previewFromNothing, type Step, withoutInternalTls } from "../support/preview";

/* JSON patches with the list indexes of commit 96358fd. */

const replace = (kind: string, name: string, path: string, value: string) => ({
  target: { kind, name },
  patch: [
    {
      op: "replace",
      path: `${kind === "CronJob" ? "/spec/jobTemplate" : ""}/spec/template/spec/${path}`,
      value,
    },
  ],
});

const neutronConf = "--config-file=/etc/neutron/neutron.conf";
const agentConf = "--config-file=/etc/neutron/neutron_ovn_metadata_agent.ini";

let preview: { steps: Step[]; diagnostics: { severity: string; message: string }[] };

before(async () => {
  const { code, stdout, stderr } = await previewFromNothing("base", ["--json"], {
    // As in the stack file that these patches were written for.
    ...withoutInternalTls,
    "genestack:release": "",
    "genestack:nova": {
      patches: [
        replace("Deployment", "nova-api", "containers/0/command/3", "--processes=1"),
        replace("Deployment", "nova-api", "containers/0/command/15", "--harakiri=600"),
        replace(
          "DaemonSet",
          "nova-compute",
          "containers/0/env/10/valueFrom/fieldRef/fieldPath",
          "status.podIP",
        ),
        replace("DaemonSet", "nova-libvirt", "volumes/6/hostPath/path", "/srv/logs"),
      ],
    },
    "genestack:glance": {
      stores: {
        ceph: { type: "rbd", pool: "images", user: "glance", monitors: ["192.0.2.1"], secret: "ceph" },
      },
      patches: [replace("Deployment", "glance-api", "containers/0/command/1", "--config-file")],
    },
    "genestack:neutron": {
      patches: [
        replace("Deployment", "neutron-api", "containers/0/command/3", neutronConf),
        replace("DaemonSet", "neutron-metadata-agent", "containers/0/command/3", agentConf),
        replace("CronJob", "neutron-ovn-repair", "containers/0/command/6", neutronConf),
      ],
      ovn: {
        patches: [
          replace("DaemonSet", "ovn-vswitchd", "containers/0/command/3", "-vconsole:dbg"),
          replace("StatefulSet", "ovn-nb", "containers/0/command/3", "own.ovsschema"),
        ],
      },
    },
  });
  assert.equal(code, 0, stdout + stderr);
  preview = JSON.parse(stdout);
});

const podOf = (name: string) =>
  objectsOf(preview.steps).find(({ object }) => object.metadata.name === name && object.spec?.template)!
    .object.spec.template.spec;

const named = (items: any[], name: string) => items.find((item) => item.name === name);

test("Patches by index change the same argument, variable and volume as in 96358fd", () => {
  assert.deepEqual(
    podOf("nova-api").containers[0].command.filter((word: string) => /^--(processes|harakiri)=/.test(word)),
    ["--processes=1", "--harakiri=600"],
  );
  const address = named(podOf("nova-compute").containers[0].env, "OS_DEFAULT__MY_IP");
  assert.equal(address.valueFrom.fieldRef.fieldPath, "status.podIP");
  assert.equal(named(podOf("nova-libvirt").volumes, "logs").hostPath.path, "/srv/logs");
});

test("The preview names the item that each of them addresses", () => {
  const items = preview.diagnostics
    .filter(({ severity }) => severity === "warning")
    .flatMap(({ message }) => /addresses "(.*)" by an index/.exec(message)?.[1] ?? []);
  const expected = [
    ...["--processes=2", "--harakiri=300", "OS_DEFAULT__MY_IP", "logs"],
    ...["--config-file", neutronConf, agentConf, neutronConf, "-vconsole:info", "ovn-nb.ovsschema"],
  ];
  assert.deepEqual(items.sort(), expected.sort());
});

test("Patched commands keep the launchers that were added since", () => {
  assert.deepEqual(podOf("glance-api").containers[0].command.slice(0, 5), [
    ...["sh", "/programs/open-files.sh", "/var/lib/openstack/bin/python", "/programs/auth_middleware.py"],
    "/var/lib/openstack/bin/glance-api",
  ]);
  const vswitchd = podOf("ovn-vswitchd").containers[0].command;
  assert.deepEqual([vswitchd[1], vswitchd[5]], ["/programs/open-files.sh", "-vconsole:dbg"]);
});
