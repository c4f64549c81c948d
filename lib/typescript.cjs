/*
 * `node --require` this file to run the checkout's TypeScript. Each source is compiled once. With tsx, which the tests use for its
 * source maps, the program takes twice as long to load.
 */
const { createHash } = require("node:crypto");
const { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } = require("node:fs");
const { join } = require("node:path");

/** `npm ci` empties it, so that no result outlives its version of esbuild. */
const cache = join(__dirname, "../node_modules/.cache/genestack");

/** @type {import("esbuild").TransformOptions} */
const options = {
  loader: "ts",
  format: "cjs",
  target: "es2022",
  supported: { "dynamic-import": false },
  tsconfigRaw: { compilerOptions: { strict: true } },
};

require.extensions[".ts"] = (module, file) => module._compile(compiled(file), file);

/** @type {(file: string) => string} */
function compiled(file) {
  const source = readFileSync(file, "utf8");
  const cached = join(
    cache,
    createHash("sha256").update(JSON.stringify(options)).update(source).digest("hex"),
  );
  if (existsSync(cached)) return readFileSync(cached, "utf8");
  const { code } = require("esbuild").transformSync(source, { ...options, sourcefile: file });
  try {
    mkdirSync(cache, { recursive: true });
    writeFileSync(`${cached}.${process.pid}`, code);
    renameSync(`${cached}.${process.pid}`, cached);
  } catch {
    // A read-only checkout is compiled at each start.
  }
  return code;
}
