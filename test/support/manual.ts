import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import { project } from "../../lib/paths";
import { attempt } from "../../lib/run";
import { stackFolder } from "./stack-copy";

/** All Markdown files, from the project's root. */
export const pages = execFileSync("git", ["ls-files", "*.md"], { cwd: project, encoding: "utf8" })
  .trim()
  .split("\n");

export const textOf = (page: string) => readFileSync(join(project, page), "utf8");

/** The pages and headings that messages, alerts, scripts and comments name. */
export function citedPages(): { place: string; target: string; anchor?: string }[] {
  const outside = [":!*.md", ":!test", ":!releases/catalogue/data", ":!releases/catalogue/types"];
  const lines = execFileSync("git", ["grep", "-In", "docs/", "--", ...outside], {
    cwd: project,
    encoding: "utf8",
  });
  // Not other projects' pages, which follow a slash in a URL or have another extension.
  const citation = /(?<![\w/.])(docs\/[\w/.-]+\.(?:md|yaml))(?:#([\w-]+))?/g;
  return lines.split("\n").flatMap((line) =>
    [...line.matchAll(citation)].map(([, target, anchor]) => ({
      place: line.split(":", 2).join(":"),
      target: target!,
      anchor,
    })),
  );
}

/** The `config` of the production guide's stack file. */
export const productionConfig = (): Record<string, unknown> =>
  parse(blockWith("docs/start/production.md", "genestack:footprint")).config;

/** The fenced code blocks of a page, in order. */
export function blocksOf(page: string) {
  const text = textOf(page);
  return [...text.matchAll(/^( *)```(\w*)\n([^]*?)^\1```/gm)].map(({ 2: language, 3: code, index }) => ({
    place: `${page}:${text.slice(0, index).split("\n").length}`,
    language: language!,
    code: code!,
  }));
}

/** The code of a page's only block that contains this text. */
export function blockWith(page: string, text: string): string {
  const found = blocksOf(page).filter(({ code }) => code.includes(text));
  assert.equal(found.length, 1, `blocks of ${page} with "${text}"`);
  return found[0]!.code;
}

/** Runs commands of the manual in one shell, beside the stack files, and returns their output. */
export async function follow(...commands: string[]): Promise<string> {
  const { code, stdout, stderr } = await attempt("bash", ["-ec", commands.join("\n")], {
    cwd: stackFolder,
    env: { PULUMI_SKIP_CONFIRMATIONS: "true", PULUMI_SKIP_CHECKPOINTS: "true" },
    timeout: 1800,
  });
  // All of the output: Pulumi prints a resource's error before the stack's warnings.
  assert.equal(code, 0, [...commands, stdout, stderr].join("\n"));
  return stdout;
}

/** Every YAML block of the manual, as the `config` of a stack file. */
export const yamlExamples = () =>
  pages
    .flatMap(blocksOf)
    .filter(({ language }) => language === "yaml")
    .map(({ place, code }) => {
      const content = parse(code);
      return { place, config: (content.config ?? content) as Record<string, any> };
    });

/** Matches output that has these lines, one after the other. `...` stands for any text, and as a line for any lines. */
export function outputPattern(expected: string): RegExp {
  const lines = expected.trimEnd().split("\n");
  const literal = (text: string) => text.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&");
  const patterns = lines.map((line) =>
    line.trim() === "..." ? "(?:.*\\n)*?" : `${line.split("...").map(literal).join(".*")} *\\n`,
  );
  return new RegExp(`^${patterns.join("")}`, "m");
}
