import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { test } from "node:test";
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

test("The README links to every page of the manual", () => {
  const linked = linksOf("README.md").map(({ target }) => target);
  assert.deepEqual(
    pages.filter((page) => page.startsWith("docs/") && !linked.includes(page)),
    [],
  );
});

test("Sample output matches only output that has its lines in order", () => {
  const pattern = outputPattern("up after ... (ok)\n  ...\nend\n");
  assert.match("start\nup after 3 s (ok)\none\ntwo\nend\n", pattern);
  assert.match("up after 3 s (ok)\nend\n", pattern);
  for (const other of ["end\nup after 3 s (ok)\n", "up after 3 s ok\nend\n", "up after 3 s (ok)\nthe end\n"])
    assert.doesNotMatch(other, pattern);
});
