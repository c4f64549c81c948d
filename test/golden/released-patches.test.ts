import assert from "node:assert/strict";
import { before, test } from "node:test";
import { objectsOf, previewFromNothing, type Step } from "../support/preview";

/* JSON patches with the list indexes of commit 96358fd. */

const replace = (kind: string, name: string, path: string, value: string) => ({
  target: { kind, name },
  patch: [{ op: "replace", path: `/spec/template/spec/${path}`, value }],
});

let preview: { steps: Step[]; diagnostics: { severity: string; message: string }[] };

before(async () => {
  const { code, stdout, stderr } = await previewFromNothing("base", ["--json"], {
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
  assert.deepEqual(items, ["--processes=2", "--harakiri=300", "OS_DEFAULT__MY_IP", "logs"]);
});
