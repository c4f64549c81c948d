import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import puppeteer, { type Browser, type Page } from "puppeteer-core";
import { state } from "../../lib/paths";
import { run } from "../../lib/run";
import { authorityFile } from "../../local/authorities";
import { project } from "./preview";

/** Where pictures of pages go. */
const screenshots = join(state, "screenshots");

/** Milliseconds that a page may take; a small machine that has just started everything is slow. */
const patience = 120_000;

/** A real browser without a window, which trusts the authorities that a user has given it: that of the cloud, and `otherCa`. */
export async function openBrowser(otherCa?: string): Promise<Browser> {
  await run("sh", [join(project, "lib/prerequisites.sh"), "browser"], { timeout: 600 });
  const home = join(state, "browser");
  const database = join(home, ".pki", "nssdb");
  rmSync(home, { recursive: true, force: true });
  mkdirSync(database, { recursive: true });
  const certutil = (...args: string[]) => run("certutil", ["-d", `sql:${database}`, ...args]);
  await certutil("-N", "--empty-password");
  await certutil("-A", "-n", "genestack", "-t", "C,,", "-i", authorityFile);
  if (otherCa) {
    writeFileSync(join(home, "other.crt"), otherCa);
    await certutil("-A", "-n", "other", "-t", "CP,,", "-i", join(home, "other.crt"));
  }
  return puppeteer.launch({
    executablePath: "/usr/bin/chromium-headless-shell",
    headless: "shell",
    env: { ...process.env, HOME: home },
    // Root's browser has no sandbox; it sees pages of this cloud only.
    args: ["--no-sandbox", "--disable-dev-shm-usage"],
    defaultViewport: { width: 1280, height: 900 },
    protocolTimeout: 2 * patience,
  });
}

/**
 * Does something in a page of a browser that knows nothing yet. Chromium ends all requests when the machine's
 * addresses change, as they do whenever a pod comes or goes; then it is done again, from the start.
 */
export async function inNewPage(browser: Browser, action: (page: Page) => Promise<unknown>): Promise<void> {
  // Not a number of attempts: CronJobs and autoscalers start pods in bursts, and each pod can cost two.
  const deadline = Date.now() + 5 * patience;
  while (Date.now() < deadline) {
    const context = await browser.createBrowserContext();
    const page = await context.newPage();
    page.setDefaultTimeout(patience);
    const interrupted = new Promise<boolean>((done) =>
      page.on("requestfailed", (request) => {
        if (request.failure()?.errorText === "net::ERR_NETWORK_CHANGED") done(true);
      }),
    );
    try {
      if (!(await Promise.race([action(page).then(() => false), interrupted]))) return;
    } finally {
      await context.close();
    }
  }
  throw new Error("The network of this machine changes all the time: do its pods start again and again?");
}

/** Stores what the page shows, and returns the file. */
export async function screenshot(page: Page, name: string): Promise<string> {
  mkdirSync(screenshots, { recursive: true });
  const path = join(screenshots, `${name}.png`);
  await page.screenshot({ path: path as `${string}.png` });
  return path;
}

/** Waits until a row of a table shows all texts. */
export async function waitForRow(page: Page, ...texts: string[]): Promise<void> {
  const wanted = JSON.stringify(texts);
  await page.waitForFunction(
    `[...document.querySelectorAll("tr")].some((row) => ${wanted}.every((text) => row.innerText.includes(text)))`,
  );
}
