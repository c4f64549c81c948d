// @needs cloud
import assert from "node:assert/strict";
import { test } from "node:test";
import { envoyStatistics } from "../../components/monitoring/targets";
import { eventually, kubectl, kubectlJson, openstack } from "../support/cloud";
import { blockWith, follow } from "../support/manual";

const proxyPods = ["-n", "operators", "-l", "app.kubernetes.io/name=envoy"];
const controller = ["-n", "operators", "deployment/envoy-gateway"];

/** The value of the only statistic of the proxy that passes the filter and has this name. */
async function statistic(filter: string, name: string): Promise<number> {
  const { podIP } = (await kubectlJson("get", "pods", ...proxyPods)).items[0].status;
  const response = await fetch(`http://${podIP}:19001/stats/prometheus?${new URLSearchParams({ filter })}`);
  const lines = (await response.text()).split("\n").filter((line) => line.startsWith(`${name}{`));
  assert.equal(lines.length, 1, name);
  return Number(lines[0]!.split(" ").at(-1));
}

const expiry = () => statistic(envoyStatistics, "envoy_cluster_ssl_certificate_expiration_unix_time_seconds");
const handshakes = () => statistic("xds_cluster", "envoy_cluster_ssl_handshake");

test("The manual's command renews Envoy Gateway's certificates, and a running proxy connects with them", async () => {
  const before = await expiry();
  await follow(blockWith("docs/configure/tls.md", "--overwrite"));
  await eventually("the proxy loads the new certificate", 120, async () => (await expiry()) > before);

  const earlier = await handshakes();
  await kubectl("rollout", "restart", ...controller);
  await eventually("it connects to the new controller", 180, async () => {
    return (
      (await handshakes()) > earlier &&
      (await statistic("control_plane", "envoy_control_plane_connected_state"))
    );
  });
  assert.ok((await openstack("token", "issue")).id);
});
