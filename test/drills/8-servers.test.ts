import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { attempt, run } from "../../lib/run";
import { noteDuration } from "../../local/bench/limits";
import { eventually, kubectl, kubectlJson, namespace, openstack } from "../support/cloud";

/* What a server's clients notice while the programs under it are replaced; for docs/reference/failures.md. */

const [interval, seconds] = [0.2, 75];
let address: string;

before(async () => {
  const where = ["--network", "external", "--security-group", "pings"];
  const what = ["--image", "tiny", "--flavor", "m1.tiny", ...where];
  const server = await openstack("server", "create", ...what, "--wait", "pinged");
  address = server.addresses.external[0];
  await eventually("an answer to a ping", 120, async () => {
    const { code } = await attempt("ping", ["-c", "1", "-W", "2", address]);
    return code === 0;
  });
});

after(() => run("openstack", ["server", "delete", "--wait", "pinged"]));

const pods = async (component: string) =>
  (
    await kubectlJson<{ items: any[] }>(
      ...["get", "pods", "-n", namespace, "-l", `app.kubernetes.io/component=${component}`],
    )
  ).items;

for (const component of ["libvirt", "compute", "metadata-agent", "controller", "ovsdb", "vswitchd"])
  test(`The server answers when the pod of ${component} has been deleted`, async (context) => {
    // With a deadline (-w) instead of a count, ping exits at the first ICMP error.
    const pings = attempt("ping", ["-i", `${interval}`, "-c", `${seconds / interval}`, address]);
    const [old] = await pods(component);
    await kubectl("delete", "pod", "-n", namespace, old.metadata.name);
    await eventually(`a new pod of ${component}`, 300, async () => {
      const [pod] = await pods(component);
      const ready = pod.status.conditions?.find(({ type }: any) => type === "Ready");
      return pod.metadata.uid !== old.metadata.uid && ready?.status === "True";
    });
    const answered = [...(await pings).stdout.matchAll(/icmp_seq=(\d+) ttl/g)].map(([, number]) =>
      Number(number),
    );
    const missing = answered.map((number, index) => number - (answered[index - 1] ?? 0) - 1);
    const lost = Math.max(...missing);
    context.diagnostic(`${component}: no answer for ${(lost * interval).toFixed(1)} s`);
    // Only ovs-vswitchd forwards packets, so only its restart may lose more than a stray ping.
    if (component === "vswitchd")
      noteDuration("instance outage, ovs-vswitchd restarted", lost * interval, 15);
    else assert.ok(lost <= 10, `${lost} consecutive pings were lost`);
    assert.ok(
      answered.at(-1)! > (seconds - 5) / interval,
      `the last answer is that to ping ${answered.at(-1)}`,
    );
  });
