import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { alertRules } from "../../components/monitoring/alerts";
import { project } from "../../lib/paths";
import { outputPattern, pages, textOf } from "../support/manual";

const proseOf = (page: string) => textOf(page).replace(/```[^]*?```/g, "");

/** As GitHub derives them from the headings. */
const anchorsOf = (page: string) =>
  [...proseOf(page).matchAll(/^#+ (.*)$/gm)].map(([, heading]) =>
    heading!
      .toLowerCase()
      .replace(/[^\w\- ]/g, "")
      .replaceAll(" ", "-"),
  );

function linksOf(page: string) {
  return [...proseOf(page).matchAll(/\]\((?!https?:)([^)#]*)(?:#([^)]+))?\)/g)].map(([, path, anchor]) => ({
    page,
    target: path ? join(dirname(page), path) : page,
    anchor,
  }));
}

test("Every relative link points to a file and a heading that exist", () => {
  const links = pages.flatMap(linksOf);
  assert.ok(links.some(({ anchor }) => anchor));
  const broken = links.filter(
    ({ target, anchor }) =>
      !existsSync(join(project, target)) || (anchor && !anchorsOf(target).includes(anchor)),
  );
  assert.deepEqual(broken, []);
});

test("Every alert links to its section of the troubleshooting page", () => {
  const [{ rules }] = alertRules({ namespace: "monitoring", queue: { replicas: 1 } } as any).spec.groups;
  const page = "docs/recover/troubleshooting.md";
  const sections = anchorsOf(page).slice(anchorsOf(page).indexOf("alerts") + 1);
  assert.deepEqual(
    rules.map(({ annotations }: any) => annotations.runbook_url).sort(),
    sections.map((anchor) => `${page}#${anchor}`).sort(),
  );
});

test("The README links to every page of the manual", () => {
  const linked = linksOf("README.md").map(({ target }) => target);
  assert.deepEqual(
    pages.filter((page) => page.startsWith("docs/") && !linked.includes(page)),
    [],
  );
});

test("Each common task is two clicks from the README", () => {
  const tasks = [
    ["docs/configure/storage.md", "Ceph", /type: rbd/],
    ["docs/configure/compute.md", "Add a compute node", /kubectl label node/],
    [
      "docs/configure/compute.md",
      "Live migration, cold migration and evacuation",
      /server migrate --live-migration/,
    ],
    ["docs/configure/tls.md", "Use your own CA or certificate", /kubectl create secret tls/],
    ["docs/operate/upgrade-openstack.md", "Upgrade OpenStack", /genestack upgrade [^]*pulumi up/],
    ["docs/recover/restore.md", "Recover from a lost cluster", /genestack restore latest/],
    ["docs/operate/monitoring.md", "Alerts", /Fires when.*What to do/],
    ["docs/reference/settings.md", "nova", /nova\.compute\.driver/],
  ] as const;
  const linked = linksOf("README.md").map(({ target }) => target);
  for (const [page, heading, content] of tasks) {
    assert.ok(linked.includes(page), page);
    const section = textOf(page)
      .split(/^#+ /m)
      .find((text) => text.startsWith(`${heading}\n`));
    assert.match(section ?? "", content, `${page}: ${heading}`);
  }
});

test("Sample output matches only output that has its lines in order", () => {
  const pattern = outputPattern("up after ... (ok)\n  ...\nend\n");
  assert.match("start\nup after 3 s (ok)\none\ntwo\nend\n", pattern);
  assert.match("up after 3 s (ok)\nend\n", pattern);
  for (const other of ["end\nup after 3 s (ok)\n", "up after 3 s ok\nend\n", "up after 3 s (ok)\nthe end\n"])
    assert.doesNotMatch(other, pattern);
});
