import assert from "node:assert/strict";
import { mkdtempSync, rmSync, truncateSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { setTimeout as wait } from "node:timers/promises";
import { run } from "../../lib/run";
import { startAcmeServer } from "../support/acme";
import { inNewPage, openBrowser } from "../support/browser";
import { certificateOf } from "../support/certificate";
import { createImage, endpoints, eventually, openstack, up } from "../support/cloud";

/* What takes long through the gateway. */

test("An image of 2 GiB is uploaded", async () => {
  const folder = mkdtempSync(join(tmpdir(), "genestack-upload-"));
  const file = join(folder, "disk");
  writeFileSync(file, "");
  truncateSync(file, 2 ** 31);
  try {
    const { id } = await createImage("large", file);
    assert.equal(JSON.parse(await run("openstack", ["image", "show", id, "-f", "json"])).size, 2 ** 31);
    await run("openstack", ["image", "delete", id]);
  } finally {
    rmSync(folder, { recursive: true });
  }
});

test("A console on which nobody does anything for ten minutes stays open", async () => {
  const what = ["--image", "tiny", "--flavor", "m1.tiny", "--network", "external"];
  await openstack("server", "create", ...what, "--wait", "watched");
  const browser = await openBrowser();
  try {
    const { url } = await openstack("console", "url", "show", "watched");
    await inNewPage(browser, async (page) => {
      await page.goto(url);
      const status = `document.getElementById("status").textContent`;
      await page.waitForFunction(`${status}.startsWith("Connected")`);
      await wait(600_000);
      assert.match(String(await page.evaluate(status)), /^Connected/);
      const screen = `document.querySelector("canvas").toDataURL()`;
      const before = JSON.stringify(await page.evaluate(screen));
      await page.click("canvas");
      await page.keyboard.press("Enter");
      await page.waitForFunction(`${screen} !== ${before}`);
    });
  } finally {
    await browser.close();
    await run("openstack", ["server", "delete", "--wait", "watched"]);
  }
});

test("An authority on the network gives a certificate by ACME for every name, once they lead here", async () => {
  const authority = await startAcmeServer();
  const { hostname } = new URL((await endpoints()).keystone!);
  const own = (await certificateOf(hostname)).issuer.CN;
  try {
    const acme = { server: authority.url, ca: authority.ca };
    await up({ "genestack:gateway": { certificate: { acme } } });
    await eventually("its certificate", 300, async () =>
      /^Pebble/.test((await certificateOf(hostname)).issuer.CN as string),
    );
    const { subjectaltname } = await certificateOf(hostname);
    for (const url of Object.values(await endpoints()))
      assert.match(subjectaltname!, new RegExp(`DNS:${new URL(url).hostname}(,|$)`));
  } finally {
    authority.stop();
    await up();
  }
  await eventually("that of before", 60, async () => (await certificateOf(hostname)).issuer.CN === own);
});
