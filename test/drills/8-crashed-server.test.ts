import { after, before, test } from "node:test";
import { run } from "../../lib/run";
import { eventually, kubectl, namespace, openstack, up } from "../support/cloud";
import { addServices } from "../support/services";

/* Masakari's monitor of single servers. */

const name = "crashing";

before(() => addServices(["masakari"]));
after(async () => {
  await run("openstack", ["server", "delete", "--wait", name]);
  await up();
});

const onNode = (script: string) =>
  kubectl("exec", "-n", namespace, "daemonset/nova-libvirt", "-c", "libvirt", "--", "sh", "-c", script);

test("A server whose process is killed runs again without a hand", async () => {
  const what = ["--image", "tiny", "--flavor", "m1.tiny", "--network", "external"];
  const { id } = await openstack(
    "server",
    "create",
    ...what,
    "--property",
    "HA_Enabled=True",
    "--wait",
    name,
  );
  await onNode(`kill -9 "$(cat "/run/libvirt/qemu/$(virsh domname ${id}).pid")"`);
  await eventually("Masakari has finished", 180, async () => {
    const notifications = await openstack<{ status: string; payload: object }[]>("notification", "list");
    return notifications.some(
      ({ status, payload }) => status === "finished" && JSON.stringify(payload).includes(id),
    );
  });
  await eventually("it runs", 10, async () => (await onNode(`virsh domstate ${id}`)).trim() === "running");
});
