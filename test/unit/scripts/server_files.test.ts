import assert from "node:assert/strict";
import { type ChildProcess, spawn } from "node:child_process";
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { get } from "node:https";
import { createServer, type AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { programs, python, skip } from "./python";

/** Two nodes are two folders; the one of `there` serves. */
let folder: string;
let node: ChildProcess;
let port: number;
const here = () => join(folder, "here");
const there = () => join(folder, "there");

const freePort = () =>
  new Promise<number>((done) => {
    const server = createServer().listen(0, "127.0.0.1", () => {
      const { port } = server.address() as AddressInfo;
      server.close(() => done(port));
    });
  });

/** The program as it runs in a pod, but for its paths and its port. */
const program = (root: string, identity: string, ...words: string[]) => [
  "-c",
  `import sys
sys.path.insert(0, ${JSON.stringify(programs)})
import server_files
server_files.FOLDER, server_files.IDENTITY, server_files.PORT = ${JSON.stringify(root)}, ${JSON.stringify(join(folder, identity))}, ${port}
server_files.main(*${JSON.stringify(words)})`,
];

before(async () => {
  if (skip) return;
  folder = mkdtempSync(join(tmpdir(), "genestack-files-"));
  for (const path of [here(), there()]) mkdirSync(path);
  const certificates = `import pathlib, sys
sys.path.insert(0, ${JSON.stringify(programs)})
import certificates
for name in ("libvirt", "other"):
    for file, content in certificates.make(name, "openstack").items():
        pathlib.Path(${JSON.stringify(folder)}, file).write_bytes(content)`;
  const made = await python(["-c", certificates]);
  assert.equal(made.code, 0, made.stderr);
  port = await freePort();
  node = spawn("python3", program(there(), "libvirt", "serve", "127.0.0.1"), { stdio: "ignore" });
  for (let round = 0; round < 100; round++) {
    if ((await ssh("mkdir", "-p", there() + "/1")).code === 0) return;
    await new Promise((done) => setTimeout(done, 50));
  }
  assert.fail("the node does not answer");
});

after(() => {
  node?.kill();
  if (folder) rmSync(folder, { recursive: true });
});

const ask = (...words: string[]) => python(program(here(), "libvirt", ...words));
const ssh = (...command: string[]) => ask("ssh", "-o", "BatchMode=yes", "127.0.0.1", ...command);
const scp = (...words: string[]) => ask("scp", "-C", "-r", ...words);

test("files are made and removed as Nova asks for it", { skip }, async () => {
  const file = join(there(), "1/of a server.tmp");
  assert.equal((await ssh("touch", file)).code, 0);
  assert.equal(readFileSync(file, "utf8"), "");
  assert.equal((await ssh("rm", file)).code, 0);
  assert.deepEqual(readdirSync(join(there(), "1")), []);
  await ssh("mkdir", "-p", join(there(), "2/deep"));
  assert.equal((await ssh("rm", "-rf", join(there(), "2"))).code, 0);
  assert.equal(existsSync(join(there(), "2")), false);
});

test("a disk arrives as it was, and what is empty in it takes no room", { skip }, async () => {
  const disk = Buffer.concat([Buffer.from("begin"), Buffer.alloc(5 * 2 ** 20), Buffer.from("end")]);
  writeFileSync(join(here(), "disk"), Buffer.concat([disk, Buffer.alloc(3 * 2 ** 20)]));
  const copy = join(there(), "1/disk");
  assert.equal((await scp(join(here(), "disk"), `127.0.0.1:${copy}`)).code, 0);
  assert.ok(readFileSync(copy).equals(readFileSync(join(here(), "disk"))));
  assert.ok(statSync(copy).blocks * 512 < 3 * 2 ** 20);
  // Into a folder, under its own name.
  mkdirSync(join(here(), "back"));
  assert.equal((await scp(`127.0.0.1:${copy}`, join(here(), "back"))).code, 0);
  assert.ok(readFileSync(join(here(), "back/disk")).equals(readFileSync(copy)));
});

test("a folder comes to lie in the one that is there", { skip }, async () => {
  mkdirSync(join(here(), "swtpm/tpm2"), { recursive: true });
  writeFileSync(join(here(), "swtpm/tpm2/state"), "kept");
  assert.equal((await scp(join(here(), "swtpm"), `127.0.0.1:${join(there(), "1")}`)).code, 0);
  assert.equal(readFileSync(join(there(), "1/swtpm/tpm2/state"), "utf8"), "kept");
});

test("what fails is said, and nothing beside the folder of servers is touched", { skip }, async () => {
  const says = async (answer: ReturnType<typeof ssh>, words: RegExp) => {
    const { code, stderr } = await answer;
    assert.notEqual(code, 0);
    assert.match(stderr, words);
  };
  await says(ssh("touch", join(there(), "none/file")), /PUT .*none\/file: No such file or directory/);
  assert.equal(existsSync(join(there(), "none")), false);
  writeFileSync(join(folder, "secret"), "of the node");
  for (const path of [join(folder, "secret"), join(there(), "../secret"), there()])
    await says(ssh("rm", "-rf", path), /not in the instances directory/);
  await says(scp(`127.0.0.1:${join(folder, "secret")}`, here()), /not in the instances directory/);
  assert.equal(readFileSync(join(folder, "secret"), "utf8"), "of the node");
});

test("who has another certificate, or none, is not a node", { skip }, async () => {
  const { code } = await python(
    program(here(), "other", "ssh", "-o", "BatchMode=yes", "127.0.0.1", "rm", "-rf", join(there(), "1")),
  );
  assert.notEqual(code, 0);
  const answer = new Promise((done, fail) =>
    get(`https://127.0.0.1:${port}${there()}/1/disk`, { rejectUnauthorized: false }, done).on("error", fail),
  );
  await assert.rejects(answer, /certificate required/);
  assert.ok(existsSync(join(there(), "1")));
});
