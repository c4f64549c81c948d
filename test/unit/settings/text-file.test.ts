import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { UserError } from "../../../lib/error";
import { readTextFile } from "../../../settings/text-file";

const folder = mkdtempSync(join(tmpdir(), "genestack-text-"));
after(() => rmSync(folder, { recursive: true, force: true }));

function read(...content: (string | number[] | Buffer)[]) {
  const path = join(folder, "file");
  writeFileSync(path, Buffer.concat(content.map((part) => Buffer.from(part as string))));
  return readTextFile(path);
}

const text = "[DEFAULT]\r\nname = Zürich 雲\n";
const utf16 = Buffer.from(text, "utf16le");

test("UTF-8, and what begins with a byte-order mark, is the same text", () => {
  assert.deepEqual(read(text), { text, byteOrderMark: false });
  assert.deepEqual(read([0xef, 0xbb, 0xbf], text), { text, byteOrderMark: true });
  assert.deepEqual(read([0xff, 0xfe], utf16), { text, byteOrderMark: true });
  assert.deepEqual(read([0xfe, 0xff], Buffer.from(utf16).swap16()), { text, byteOrderMark: true });
  assert.deepEqual(read(""), { text: "", byteOrderMark: false });
});

test("Another encoding is an error that says so, with the line and the remedy", () => {
  const latin1 = Buffer.from("a: b\nname: Zürich\n", "latin1");
  assert.throws(
    () => read(latin1),
    (error) => error instanceof UserError,
  );
  assert.throws(
    () => read(latin1),
    /file is not UTF-8 text: line 2 has invalid bytes\n {2}fix: save it as UTF-8/,
  );
  assert.throws(() => read(utf16), /NUL bytes, like .* UTF-16 without a byte-order mark/);
  assert.throws(() => read([0xff, 0xfe, 0x41]), /has a UTF-16LE byte-order mark/);
});

test("A file that is not there, or no file, is an error that says so", () => {
  assert.throws(() => readTextFile(join(folder, "none")), /none cannot be read: ENOENT: no such file/);
  assert.throws(() => readTextFile(folder), /cannot be read: EISDIR/);
});
