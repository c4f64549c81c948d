import type { Page } from "puppeteer-core";
import { inNewPage, openBrowser, waitForRow } from "./browser";
import { secret } from "./cloud";
import type { Member } from "./member";

/*
 * What a user does in the dashboards, in the pages of Horizon 2024.1 and Skyline 2024.2.
 */

type User = Pick<Member, "user" | "password">;

/** Logs into Horizon, which opens the list of servers. */
export async function logIntoHorizon(page: Page, url: string, { user, password }: User) {
  await page.goto(`${url}/auth/login/?next=/project/instances/`);
  await page.type("#id_username", user);
  await page.type("#id_password", password);
  await Promise.all([page.waitForNavigation(), page.click("#loginBtn")]);
}

/** The same in Skyline. */
export async function logIntoSkyline(page: Page, url: string, { user, password }: User) {
  await page.goto(`${url}/auth/login?referer=/compute/instance`);
  // Loading the regions resets the form, and selects the only one.
  await page.waitForSelector(
    "#normal_login .ant-select:has(#normal_login_region) .ant-select-selection-item",
  );
  // The name, with or without a domain.
  const name = await page.waitForSelector("#normal_login_domain", { visible: true });
  await name!.type(user);
  await page.type("#normal_login_password", password);
  await page.click(".login-form-button");
  await page.waitForSelector(".login-form-button", { hidden: true });
}

/** Opens a dashboard in a new browser, and logs in as the administrator. */
export async function asAdministrator(
  dashboard: "horizon" | "skyline",
  urls: Record<string, string>,
  action: (page: Page) => Promise<void>,
): Promise<void> {
  const logIn = { horizon: logIntoHorizon, skyline: logIntoSkyline }[dashboard];
  const { password } = await secret("keystone-admin");
  const browser = await openBrowser();
  try {
    await inNewPage(browser, async (page) => {
      await logIn(page, urls[dashboard]!, { user: "admin", password: password! });
      await action(page);
    });
  } finally {
    await browser.close();
  }
}

/** Logs in, and waits for a server in the list. */
const findAfter =
  (logIn: typeof logIntoHorizon) => async (page: Page, url: string, user: User, server: string) => {
    await logIn(page, url, user);
    await waitForRow(page, server, "Active");
  };

export const findInHorizon = findAfter(logIntoHorizon);
export const findInSkyline = findAfter(logIntoSkyline);

/**
 * Opens a menu of Skyline, follows its entries by their text, and confirms the dialog. It sends the events itself, because the
 * menus slide in and a pointer can miss them.
 */
export async function submitInSkyline(page: Page, menu: string, ...entries: string[]): Promise<void> {
  const send = async (selector: string, type: string) => {
    const element = await page.waitForSelector(selector, { visible: true });
    await element!.evaluate(
      (target, name) => target.dispatchEvent(new MouseEvent(name, { bubbles: true })),
      type,
    );
  };
  await send(menu, "mouseover");
  for (const entry of entries)
    await send(`::-p-text(${entry})`, entry === entries.at(-1) ? "click" : "mouseover");
  await page.waitForSelector(".ant-modal form .ant-form-item", { visible: true });
  await send(".ant-modal-footer .ant-btn-primary", "click");
}
