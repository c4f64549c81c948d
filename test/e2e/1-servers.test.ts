import assert from "node:assert/strict";
import { chmodSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import type { Browser } from "puppeteer-core";
import { attempt, run } from "../../lib/run";
import { inNewPage, openBrowser, screenshot } from "../support/browser";
import { eventually, kubectl, kubectlJson, namespace, openstack } from "../support/cloud";
import { as, createMember, deleteMember, type Member, tryAs } from "../support/member";

/* A plain member's servers are machines: they boot, answer, and have what their owner gives them. */

let dora: Member;
let browser: Browser;
let folder: string;

before(async () => {
  browser = await openBrowser();
  dora = await createMember("dora");
  folder = mkdtempSync(join(tmpdir(), "genestack-servers-"));
  writeFileSync(join(folder, "user-data"), "#!/bin/sh\necho 'said by user data' >/root/said\n");
  await run("openstack", ["keypair", "create", "--private-key", join(folder, "key"), "key"], {
    env: dora.env,
  });
  chmodSync(join(folder, "key"), 0o600);
  await as(dora, "network", "create", "net");
  await as(dora, "subnet", "create", "--network", "net", "--subnet-range", "10.1.0.0/24", "sub");
  await as(dora, "router", "create", "--external-gateway", "external", "router");
  await run("openstack", ["router", "add", "subnet", "router", "sub"], { env: dora.env });
});

after(async () => {
  await browser?.close();
  for (const server of ["one", "two"]) await tryAs(dora, "server", "delete", "--wait", server);
  await tryAs(dora, "volume", "backup", "delete", "copy");
  for (const volume of ["shared", "hidden"]) await tryAs(dora, "volume", "delete", volume);
  await eventually("no volume of the encrypted type", 60, () =>
    run("openstack", ["volume", "type", "delete", "encrypted"]).then(() => true),
  );
  for (const { ID } of await as<{ ID: string }[]>(dora, "floating", "ip", "list"))
    await tryAs(dora, "floating", "ip", "delete", ID);
  await tryAs(dora, "router", "remove", "subnet", "router", "sub");
  await tryAs(dora, "router", "delete", "router");
  await tryAs(dora, "network", "delete", "net");
  await deleteMember(dora);
  rmSync(folder, { recursive: true });
});

const becomes = (server: string, wanted: string) =>
  eventually(`server ${server} ${wanted}`, 180, async () => {
    const { status, fault } = await as(dora, "server", "show", server);
    if (status === "ERROR") assert.fail(JSON.stringify(fault));
    return status === wanted;
  });

/** Makes a server and gives it a floating address, which is returned. */
async function boot(name: string): Promise<string> {
  const what = ["--image", "tiny", "--flavor", "m1.tiny", "--network", "net", "--key-name", "key"];
  await as(dora, "server", "create", ...what, "--user-data", join(folder, "user-data"), name);
  await becomes(name, "ACTIVE");
  const [port] = await as<{ ID: string }[]>(dora, "port", "list", "--server", name);
  const { floating_ip_address: address } = await as(
    dora,
    ...["floating", "ip", "create", "--port", port!.ID, "external"],
  );
  return address;
}

const pings = async (address: string) => (await attempt("ping", ["-c", "1", "-W", "2", address])).code === 0;

const addresses: Record<string, string> = {};

/** What a command says on a server, as its owner runs it there; again until one can log in. */
const on = (server: string, command: string): Promise<string> => {
  const options = ["StrictHostKeyChecking=no", "UserKnownHostsFile=/dev/null", "ConnectTimeout=10"];
  const args = ["-q", "-i", join(folder, "key"), ...options.flatMap((option) => ["-o", option])];
  return eventually(`${server}: ${command}`, 90, async () => {
    const login = await attempt("ssh", [...args, `root@${addresses[server]}`, command], { timeout: 60 });
    // That of ssh itself.
    if (login.code === 255) throw new Error(login.stderr);
    return `${login.stdout} `;
  });
};

test("A server answers nobody until its security group lets them in, and then at once", async () => {
  const start = Date.now();
  const address = (addresses.one = await boot("one"));
  await eventually("the server has an address", 180, async () =>
    /eth0 has 10\.1\.0\./.test(await run("openstack", ["console", "log", "show", "one"], { env: dora.env })),
  );
  assert.equal(await pings(address), false);
  await as(dora, "security", "group", "rule", "create", "--protocol", "icmp", "default");
  await as(dora, "security", "group", "rule", "create", "--protocol", "tcp", "default");
  await eventually("an answer to a ping", 20, () => pings(address));
  assert.ok(Date.now() - start < 180_000, `${(Date.now() - start) / 1000} s`);
});

test("It has the name, the key and the user data that its owner gave it", async () => {
  assert.match(await on("one", "hostname; cat /root/said"), /^one(\.\S+)?\nsaid by user data/);
  assert.match(await (await fetch(`http://${addresses.one}/`)).text(), /^hello from one\b/);
});

test("Its screen is in the browser", async () => {
  const { url } = await as(dora, "console", "url", "show", "one");
  await inNewPage(browser, async (screen) => {
    await screen.goto(url);
    // noVNC draws on it what the server shows: white letters.
    await screen.waitForFunction(`(() => {
      const canvas = document.querySelector("canvas");
      if (!canvas || canvas.width < 300) return false;
      const { data } = canvas.getContext("2d").getImageData(0, 0, canvas.width, canvas.height);
      return data.filter((value, index) => index % 4 === 0 && value > 100).length > 500;
    })()`);
    await screenshot(screen, "console");
  });
});

/** Makes a volume of a member and attaches it to a server; the first one is /dev/vdb there. */
async function attach(volume: string, server: string, ...type: string[]): Promise<void> {
  await as(dora, "volume", "create", "--size", "1", ...type, volume);
  await is(volume, "available");
  await as(dora, "server", "add", "volume", server, volume);
  await is(volume, "in-use");
}

const is = (volume: string, wanted: string) =>
  eventually(`volume ${volume} ${wanted}`, 120, async () => {
    const { status } = await as(dora, "volume", "show", volume);
    return status === wanted;
  });

test("What one server writes to a volume, another one reads", async () => {
  addresses.two = await boot("two");
  await attach("shared", "one");
  await on("one", "mkfs.ext4 -q /dev/vdb && mount /dev/vdb /mnt && echo by one >/mnt/written && umount /mnt");
  await run("openstack", ["server", "remove", "volume", "one", "shared"], { env: dora.env });
  await is("shared", "available");
  await as(dora, "server", "add", "volume", "two", "shared");
  await is("shared", "in-use");
  assert.match(await on("two", "mount /dev/vdb /mnt && cat /mnt/written"), /^by one/);
});

test("A server keeps its volumes, encrypted ones too, when they are backed up and it is restarted", async () => {
  const encryption = ["--encryption-provider", "luks", "--encryption-control-location", "front-end"];
  const cipher = ["--encryption-cipher", "aes-xts-plain64", "--encryption-key-size", "256"];
  await openstack("volume", "type", "create", ...encryption, ...cipher, "encrypted");
  await attach("hidden", "two", "--type", "encrypted");
  await on(
    "two",
    "mkfs.ext4 -q /dev/vdc && mount /dev/vdc /mnt && echo hidden >/mnt/written && umount /mnt; sync",
  );
  const backup = await as(dora, "volume", "backup", "create", "--force", "--name", "copy", "shared");
  await eventually("the backup", 180, async () => {
    const { status } = await as(dora, "volume", "backup", "show", backup.id);
    return status === "available";
  });
  await run("openstack", ["server", "reboot", "--hard", "--wait", "two"], { env: dora.env, timeout: 300 });
  const read = "for disk in b c; do mount /dev/vd$disk /mnt && cat /mnt/written && umount /mnt; done";
  assert.match(await on("two", read), /^by one\nhidden/);
});

test("A server that is restarted, or stopped for a while, has its files and its network again", async () => {
  const client = (...args: string[]) => run("openstack", args, { env: dora.env, timeout: 300 });
  for (const [name, restart] of Object.entries({
    "a soft reboot": () => client("server", "reboot", "--wait", "one"),
    "a hard reboot": () => client("server", "reboot", "--hard", "--wait", "one"),
    "a suspension": async () => {
      await client("server", "suspend", "one");
      await becomes("one", "SUSPENDED");
      await client("server", "resume", "one");
      await becomes("one", "ACTIVE");
    },
  })) {
    await on("one", `echo '${name}' >/root/before; sync`);
    await restart();
    assert.match(await on("one", "cat /root/before"), new RegExp(`^${name}`));
  }
});

test("A server reaches its node, and nothing that lies behind it", async () => {
  const here = createServer((_, response) => response.end("here"));
  await new Promise<void>((done) => here.listen(0, "172.24.4.1", done));
  const get = (host: string) => on("one", `curl --silent --show-error --max-time 5 http://${host}/ 2>&1`);
  try {
    assert.match(await get(`172.24.4.1:${(here.address() as AddressInfo).port}`), /^here/);
  } finally {
    here.close();
  }
  const labels = "app.kubernetes.io/name=keystone,app.kubernetes.io/component=api";
  const pods = await kubectlJson("get", "pods", "-n", namespace, "-l", labels);
  assert.match(await get(`${pods.items[0].status.podIP}:5000`), /^curl: \(\d+\)/);
});

test("Servers go on without the programs that started them", async () => {
  for (const component of ["libvirt", "compute", "controller", "metadata-agent"]) {
    const selector = `app.kubernetes.io/component=${component}`;
    await kubectl("delete", "pod", "-n", namespace, "-l", selector);
    assert.ok(await pings(addresses.one!), component);
  }
  await eventually("Nova knows its node again", 180, async () =>
    (await openstack<{ State: string }[]>("compute", "service", "list", "--service", "nova-compute")).every(
      ({ State }) => State === "up",
    ),
  );
  await on("one", "true");
});
