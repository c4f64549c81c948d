import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { layerOf } from "../../images/archive";
import { UserError } from "../../lib/error";
import { attempt, run } from "../../lib/run";
import { textOf } from "../../lib/text";

/** Software in an image. */
export interface Package {
  name: string;
  version: string;
  /** https://github.com/package-url/purl-spec */
  url: string;
  /** SPDX expression. */
  license?: string;
}

/** Files that say what is installed; programs may be Go's, which say it themselves. */
const telling = ["*var/lib/dpkg/status", "*.dist-info/METADATA", "*bin/*", "manager"];

/** The packages of Debian and Python, and the modules of Go programs, in an image's archive; each once. */
export async function packagesIn(archive: string): Promise<Package[]> {
  const folder = mkdtempSync(join(tmpdir(), "genestack-contents-"));
  try {
    await extract(archive, await layerOf(archive), folder);
    const found = [
      ...debianPackages(textOf(join(folder, "var/lib/dpkg/status"))),
      ...metadataFiles(folder).map((file) => pythonPackage(readFileSync(file, "utf8"))),
      ...goModules(await run("go", ["version", "-m", folder])),
    ];
    return [...new Map(found.map((one) => [one.url, one])).values()];
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Extracts the telling files of a layer, which lies in the archive as another one. */
async function extract(archive: string, layer: string, folder: string): Promise<void> {
  const script = `archive=$1 layer=$2 folder=$3; shift 3
tar --extract --to-stdout --occurrence --file "$archive" "$layer" |
  tar --extract --no-same-owner --directory "$folder" --wildcards "$@"`;
  const { code, stderr } = await attempt("sh", ["-c", script, "sh", archive, layer, folder, ...telling]);
  // An image need not have files of every kind; a second name of a file that is not extracted is none either.
  const said = stderr
    .split("\n")
    .filter((line) => line !== "" && !/Not found in archive|Cannot hard link|previous errors/.test(line));
  if (code !== 0 && said.length > 0) throw new UserError(`cannot read ${archive}`, { why: said[0] });
  // A link may lead to a file of this machine.
  await run("find", [folder, "-type", "l", "-delete"]);
}

/** https://manpages.debian.org/deb-control */
export function debianPackages(status: string): Package[] {
  return status.split("\n\n").flatMap((paragraph) => {
    const field = fieldsOf(paragraph);
    const { Package: name, Version: version, Architecture: architecture } = field;
    if (!name || !version || !field.Status?.endsWith(" installed")) return [];
    return {
      name,
      version,
      url: `pkg:deb/debian/${name}@${encodeURIComponent(version)}?arch=${architecture}`,
    };
  });
}

/** https://packaging.python.org/en/latest/specifications/core-metadata/ */
export function pythonPackage(metadata: string): Package {
  const {
    Name: name = "",
    Version: version = "",
    "License-Expression": license,
  } = fieldsOf(metadata.split("\n\n")[0]!);
  const project = name.toLowerCase().replace(/[-_.]+/g, "-");
  return {
    name,
    version,
    url: `pkg:pypi/${project}@${encodeURIComponent(version)}`,
    ...(license ? { license } : {}),
  };
}

/** The fields at the start of lines; those that go on in the next lines have the first one only. */
const fieldsOf = (text: string): Record<string, string | undefined> =>
  Object.fromEntries(
    [...text.matchAll(/^([A-Za-z-]+): (.*)$/gm)].map(([, name, value]) => [name!, value!.trim()]),
  );

/** What `go version -m` says: a program and its Go, and its modules, each followed by the one that replaces it. */
export function goModules(said: string): Package[] {
  const found: Package[] = [];
  const add = (name: string, version: string) =>
    found.push({ name, version, url: `pkg:golang/${name}@${encodeURIComponent(version)}` });
  for (const line of said.split("\n")) {
    const [, go] = /^\S.*: go(\S+)/.exec(line) ?? [];
    if (go) add("stdlib", go);
    const [, kind, name, version] = /^\t(mod|dep|=>)\t(\S+)\t(v\S+)/.exec(line) ?? [];
    if (kind === "=>") found.pop();
    if (name && version) add(name, version);
  }
  return found;
}

const metadataFiles = (folder: string): string[] =>
  readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((name) => name.endsWith(".dist-info/METADATA"))
    .map((name) => join(folder, name));
