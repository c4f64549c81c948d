// @needs cloud
import assert from "node:assert/strict";
import { test } from "node:test";
import { attempt } from "../../lib/run";
import { eventually, kubectl, namespace, openstack } from "../support/cloud";
import { openConsole } from "../support/console";
import { assertNotLogged } from "../support/logs";

test("An instance boots, answers a ping, and has a metadata proxy with two threads and a console whose token is not logged", async (context) => {
  context.after(() => attempt("openstack", ["server", "delete", "--wait", "pinged"], { timeout: 300 }));
  const options = ["--image=tiny", "--flavor=m1.tiny", "--network=external", "--security-group=pings"];
  const { status, addresses } = await openstack("server", "create", ...options, "--wait", "pinged");
  assert.equal(status, "ACTIVE");
  const ping = ["-c", "1", "-W", "2", addresses.external[0]];
  await eventually("it answers", 290, async () => (await attempt("ping", ping)).code === 0);
  const agent = ["exec", "-n", namespace, "daemonset/neutron-metadata-agent", "-c", "metadata-agent", "--"];
  assert.match(
    await kubectl(...agent, "sh", "-c", "cat /var/lib/neutron/ovn-metadata-proxy/*.conf"),
    /nbthread +2/,
  );
  await assertNotLogged(await openConsole("pinged"), /"response_code":101/, "novncproxy");
});
