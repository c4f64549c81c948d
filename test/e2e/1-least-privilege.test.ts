// @needs cloud
import assert from "node:assert/strict";
import { test } from "node:test";
import { attempt } from "../../lib/run";
import { apiAs } from "../support/api";
import { endpoints, kubectl, namespace, openstack, secret } from "../support/cloud";
import { openConsole } from "../support/console";
import { connectsFrom, pythonIn } from "../support/in-pod";

test("Service users that need no admin role cannot create a project", async () => {
  const installed = await endpoints();
  const optional = ["designate", "freezer", "gnocchi", "zaqar"].filter((service) => service in installed);
  for (const username of ["barbican", "glance", "heat", "placement", ...optional]) {
    const api = await apiAs({
      username,
      password: (await secret(`${username}-keystone`)).password!,
      project_name: "service",
      project_domain_name: "service",
      user_domain_name: "service",
    });
    await assert.rejects(
      api("identity", "POST /projects", { project: { name: "refused" } }),
      /status 403/,
      username,
    );
  }
});

test("The console proxy does not have Nova's Keystone password", async () => {
  const { password } = await secret("nova-keystone");
  const has = async (workload: string) =>
    (await pythonIn(workload, "import os; print(os.environ)")).includes(password!);
  assert.equal(await has("deployment/nova-api"), true);
  assert.equal(await has("deployment/nova-novncproxy"), false);
});

test("Only its users reach memcached, directly or through its proxy", async () => {
  const expected = {
    "deployment/heat-api": true,
    "statefulset/heat-engine": false,
    "deployment/nova-novncproxy": false,
  };
  const checks = Object.entries(expected).map(async ([workload, connects]) => {
    for (const host of ["cache-0.cache", "cache-proxy"])
      assert.equal(await connectsFrom(workload, host, 11211), connects, `${workload} to ${host}`);
  });
  await Promise.all(checks);
});

test("The operators can list Secrets only in the cloud's namespace", async () => {
  for (const operator of ["mariadb-operator", "rabbitmq-cluster-operator", "messaging-topology-operator"]) {
    const list = (scope: string) =>
      kubectl("get", "secrets", scope, `--as=system:serviceaccount:operators:${operator}`);
    assert.match(await list(`--namespace=${namespace}`), /database-root/);
    for (const scope of ["--namespace=kube-system", "--all-namespaces"])
      await assert.rejects(list(scope), /Forbidden/);
  }
});

/** Prints the security types that a VNC server offers, and whether it completes VeNCrypt without a client certificate. */
const anonymousVnc = `
import os, socket, ssl, sys
vnc = socket.create_connection((os.environ["OS_DEFAULT__MY_IP"], 5900 + int(sys.argv[1])), 30)
read = vnc.makefile("rb").read
vnc.sendall(read(12))
print(list(read(read(1)[0])))
vnc.sendall(bytes([19]))
vnc.sendall(read(2))
vnc.sendall(read(6)[2:])
read(1)
try:
    print("admitted" if ssl._create_unverified_context().wrap_socket(vnc).recv(4) == bytes(4) else "refused")
except (ssl.SSLError, ConnectionError):
    print("refused")`;

test("A console opens through the proxy, and refuses a client without its certificate", async (context) => {
  context.after(() => attempt("openstack", ["server", "delete", "--wait", "watched"], { timeout: 300 }));
  const { id } = await openstack(
    "server",
    "create",
    "--image=tiny",
    "--flavor=m1.tiny",
    "--network=external",
    "--wait",
    "watched",
  );
  await openConsole(id);
  const display = await kubectl(
    "exec",
    "-n",
    namespace,
    "daemonset/nova-libvirt",
    "--",
    "virsh",
    "vncdisplay",
    id,
  );
  assert.equal(
    await pythonIn("daemonset/nova-compute", anonymousVnc, display.trim().split(":").at(-1)!),
    "[19]\nrefused",
  );
});
