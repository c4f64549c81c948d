import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { parse } from "yaml";
import { alertRules } from "../../components/monitoring/alerts";
import { project } from "../../lib/paths";
import { citedPages, outputPattern, pages, textOf } from "../support/manual";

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

const isBroken = ({ target, anchor }: { target: string; anchor?: string }): boolean =>
  !existsSync(join(project, target)) || (anchor !== undefined && !anchorsOf(target).includes(anchor));

const index = "docs/README.md";
const generated = ["docs/reference/settings.md", "docs/reference/commands.md"];
const operatorPages = pages.filter(
  (page) => page === "README.md" || (/^docs\/(?!develop\/)/.test(page) && !generated.includes(page)),
);

test("Every relative link points to a file and a heading that exist", () => {
  const links = pages.flatMap(linksOf);
  assert.ok(links.some(({ anchor }) => anchor));
  assert.deepEqual(links.filter(isBroken), []);
});

test("Every page and heading that a message, an alert or a script names exists", () => {
  const cited = citedPages();
  for (const kind of ["alerts.ts", ".sh", ".py"])
    assert.ok(
      cited.some(({ place }) => place.includes(`${kind}:`)),
      kind,
    );
  assert.deepEqual(cited.filter(isBroken), []);
});

test("The pages that an operator needs are at most 170 KB", () => {
  const bytes = operatorPages.reduce((sum, page) => sum + Buffer.byteLength(textOf(page)), 0);
  assert.ok(bytes <= 170_000, `they have ${bytes} bytes`);
});

test("The pages that an operator needs cite no test files", () => {
  const testFile = /\.test\.ts\b|\btest\/[a-z0-9]+\/|\bTESTS=/;
  assert.deepEqual(
    [...operatorPages, ...generated].filter((page) => testFile.test(textOf(page))),
    [],
  );
});

test("The changelog begins with the version of the package and its policy pack", () => {
  const { version } = JSON.parse(textOf("package.json"));
  assert.equal(/^## (\S+)/m.exec(textOf("CHANGELOG.md"))?.[1], version);
  assert.equal(parse(textOf("policy/PulumiPolicy.yaml")).version, version);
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

test("The README links to the index, and the index to every page of the manual", () => {
  assert.ok(linksOf("README.md").some(({ target }) => target === index));
  const linked = [index, ...linksOf(index).map(({ target }) => target)];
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
    ["docs/operate/monitoring.md", "Alerts", /troubleshooting\.md#alerts/],
    ["docs/reference/settings.md", "nova", /nova\.compute\.driver/],
  ] as const;
  const linked = linksOf(index).map(({ target }) => target);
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
