import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import type { Browser, ElementHandle, Page } from "puppeteer-core";
import { run } from "../../lib/run";
import { apiAs } from "../support/api";
import { inNewPage, openBrowser, screenshot } from "../support/browser";
import { endpoints } from "../support/cloud";
import { asAdministrator, logIntoHorizon, logIntoSkyline, submitInSkyline } from "../support/dashboards";
import { createMember, deleteMember, type Member } from "../support/member";

/* The dashboards offer only what the cloud can do for the user, and report success only for what has succeeded. */

let browser: Browser;
let erin: Member;
let reader: Member;
let urls: Record<string, string>;
const folder = mkdtempSync(join(tmpdir(), "genestack-dashboard-actions-"));

before(async () => {
  [browser, urls] = [await openBrowser(), await endpoints()];
  [erin, reader] = [await createMember("erin"), await createMember("rita", "reader")];
});

after(async () => {
  await browser?.close();
  for (const user of [erin, reader]) await deleteMember(user);
  rmSync(folder, { recursive: true });
});

const textOf = (page: Page) => page.evaluate("document.body.textContent").then(String);
const click = (page: Page, selector: string) => page.locator(selector).click();

function inHorizon(user: Member, path: string, action: (page: Page) => Promise<unknown>) {
  return inNewPage(browser, async (page) => {
    await logIntoHorizon(page, urls.horizon!, user);
    await page.goto(`${urls.horizon}${path}`, { waitUntil: "networkidle0" });
    await action(page).finally(() => screenshot(page, "horizon-actions"));
  });
}

/** Uploads a raw file, and returns the text of the notification. */
async function upload(page: Page, name: string, format: string): Promise<string> {
  const file = join(folder, "disk");
  writeFileSync(file, Buffer.alloc(4 * 2 ** 20, 1));
  await page.reload({ waitUntil: "networkidle0" });
  await click(page, "button::-p-text(Create Image)");
  await page.locator("#imageForm-name").fill(name);
  await ((await page.waitForSelector("input[type=file]")) as ElementHandle<HTMLInputElement>).uploadFile(
    file,
  );
  await page.select("#imageForm-format", `string:${format}`);
  await click(page, ".modal button.finish");
  const notification = await page.waitForSelector("toast .alert");
  return notification!.evaluate((element) => element.textContent!.trim());
}

test("Horizon reports an upload as Glance answers it", async () => {
  const api = await apiAs({ username: erin.user, password: erin.password, project_name: erin.project });
  await inHorizon(erin, "/project/images", async (page) => {
    assert.match(await upload(page, "mislabeled", "qcow2"), /Error/);
    assert.deepEqual((await api("image", "GET /v2/images?name=mislabeled")).images, []);
    assert.match(await upload(page, "labeled", "raw"), /Success/);
    const [image] = (await api("image", "GET /v2/images?name=labeled")).images;
    await api("image", `DELETE /v2/images/${image.id}`);
    assert.equal(image.status, "active");
  });
});

test("Horizon has the pages of the cloud's services, and no others", () =>
  inHorizon(erin, "/project/", async (page) => {
    const menu = await textOf(page);
    assert.match(menu, /Orchestration/);
    assert.doesNotMatch(menu, /Container Infra|Load Balancers|DNS/);
    assert.equal((await page.goto(`${urls.horizon}/project/clusters`))!.status(), 404);
  }));

test("Horizon has presets for security group rules", () =>
  inHorizon(erin, "/project/security_groups/", async (page) => {
    await Promise.all([page.waitForNavigation(), click(page, "a::-p-text(Manage Rules)")]);
    await click(page, "a::-p-text(Add Rule)");
    await page.waitForSelector("#id_rule_menu");
    await page.select("#id_rule_menu", "ssh");
    await Promise.all([page.waitForNavigation(), click(page, ".modal input[type=submit]")]);
    assert.match(await textOf(page), /22 \(SSH\)/);
  }));

test("Horizon asks for no password to launch a stack", () =>
  inHorizon(erin, "/project/stacks/select_template", async (page) => {
    await page.select("#id_template_source", "raw");
    await page.locator("#id_template_data").fill("heat_template_version: 2018-08-31");
    await click(page, "input[type=submit]");
    await page.waitForSelector("#id_stack_name");
    assert.equal(await page.$("#id_password"), null);
  }));

test("Horizon offers a member neither QoS policies nor volume groups without a type", () =>
  inHorizon(erin, "/project/network_qos", async (page) => {
    await page.waitForSelector("::-p-text(No items to display)");
    assert.doesNotMatch(await textOf(page), /Create Policy/);
    await page.goto(`${urls.horizon}/project/volume_groups/`);
    assert.match(await textOf(page), /No items to display/);
    assert.doesNotMatch(await textOf(page), /Create Group/);
  }));

test("Horizon offers writes to a member, and not to a reader", async () => {
  const actions = { volumes: "Create Volume", networks: "Create Network", instances: "Launch Instance" };
  for (const user of [erin, reader])
    await inHorizon(user, "/project/", async (page) => {
      for (const [panel, action] of Object.entries(actions)) {
        await page.goto(`${urls.horizon}/project/${panel}/`);
        const buttons = await page.$eval(".table_actions", (element) => element.textContent!);
        assert.equal(buttons.includes(action), user === erin, `${user.user}: ${action}`);
      }
    });
});

test("Skyline's OpenRC file logs in", () =>
  inNewPage(browser, async (page) => {
    await logIntoSkyline(page, urls.skyline!, erin);
    await page.waitForNetworkIdle();
    // The page hands the file to the browser as a blob.
    await page.evaluate(
      "void (window.saved = new Promise((done) => (URL.createObjectURL = (blob) => (done(blob.text()), '#'))))",
    );
    await submitInSkyline(page, ".ant-dropdown-trigger .ant-btn-circle", "Get OpenRC file");
    const file = join(folder, "openrc.sh");
    writeFileSync(file, String(await page.evaluate("window.saved")));
    const script = '. "$0" >/dev/null && openstack token issue --format value --column user_id';
    const env = { OS_CLOUD: "", OS_CLIENT_CONFIG_FILE: "/dev/null" };
    assert.match(
      await run("bash", ["-c", script, file], { env, input: `${erin.password}\n` }),
      /^[0-9a-f]{32}$/m,
    );
  }));

test("Skyline has no Monitor Center without a Prometheus server", () =>
  asAdministrator("skyline", urls, async (page) => {
    await page.goto(`${urls.skyline}/base/overview-admin`);
    await page.waitForSelector("::-p-text(Global Setting)");
    assert.doesNotMatch(await textOf(page), /Monitor Center/);
  }));

test("Skyline shows its administrator pages to a project's admin only with a system role", async (context) => {
  const admin = await createMember("adam", "admin");
  context.after(() => deleteMember(admin));
  const opens = (expected: RegExp) =>
    inNewPage(browser, async (page) => {
      await logIntoSkyline(page, urls.skyline!, admin);
      await page.goto(`${urls.skyline}/base/overview-admin`, { waitUntil: "networkidle0" });
      assert.match(page.url(), expected);
    });
  await opens(/overview$/);
  await run("openstack", ["role", "add", "--system", "all", "--user", admin.user, "admin"]);
  await opens(/overview-admin$/);
});
