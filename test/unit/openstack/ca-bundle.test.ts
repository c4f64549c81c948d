import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { withProgramFolders } from "../../../components/service/program-folders";
import { serviceValues } from "../../../components/service/service-values";
import { around, description } from "./around";

const internalTls = {
  certificate: "nova-tls",
  trust: { services: "internal-client", database: "database-ca-bundle" },
  issuer: "internal",
};

function valuesWith(cas) {
  const command = () => ["run"];
  const workloads = { api: { command, caBundle: true }, other: { command } };
  return withProgramFolders(
    serviceValues(description({ workloads }), around({ proxyImage: "haproxy:3.0", ...cas })),
  );
}

/** Runs the init container below a temporary root, and returns the file that REQUESTS_CA_BUNDLE names. */
function bundleOf(context, cas, secrets) {
  const root = mkdtempSync(join(tmpdir(), "genestack-bundle-"));
  context.after(() => rmSync(root, { recursive: true }));
  const { workloads, files } = valuesWith(cas);
  const { init, volumes, env } = workloads.api;
  const container = init["trust-bundle"];
  for (const volume of Object.values({ ...volumes, ...container.volumes })) {
    const folder = join(root, volume.path);
    mkdirSync(folder, { recursive: true });
    for (const file of volume.files ?? []) writeFileSync(join(folder, file), files[file]);
    if (volume.secret in secrets) writeFileSync(join(folder, "ca.crt"), secrets[volume.secret]);
  }
  const [shell, ...args] = container.command.map((word) => (word.startsWith("/") ? join(root, word) : word));
  execFileSync(shell, args);
  return readFileSync(join(root, env.find(({ name }) => name === "REQUESTS_CA_BUNDLE").value), "utf8");
}

const publicCas = `${readFileSync("/etc/ssl/certs/ca-certificates.crt", "utf8")}\n`;

test("The bundle has the public CAs and each private CA, on lines of their own", (context) => {
  const secrets = { "internal-client": "INTERNAL", tls: "GATEWAY" };
  const cases = [
    [{ internalTls }, "INTERNAL\n"],
    [{ gatewayCa: { secret: "tls" } }, "GATEWAY\n"],
    [{ gatewayCa: { pem: "$(PEM)" } }, "$(PEM)\n"],
    [{ internalTls, gatewayCa: { secret: "tls" } }, "INTERNAL\nGATEWAY\n"],
    [{ internalTls, gatewayCa: { secret: "without-ca" } }, "INTERNAL\n"],
  ];
  for (const [cas, expected] of cases) assert.equal(bundleOf(context, cas, secrets), publicCas + expected);
});

test("The file that the CA options name is the bundle, and the internal CA in other pods", () => {
  const { workloads, files } = valuesWith({ internalTls });
  const folder = dirname(/^cafile = (.*)$/m.exec(files["nova.conf"])[1]);
  const mountedBy = ({ volumes }) => Object.keys(volumes).filter((name) => volumes[name].path === folder);
  assert.deepEqual(mountedBy(workloads.api), ["trust-bundle"]);
  assert.deepEqual(mountedBy(workloads.other), ["internal-tls"]);
});

test("Only the init container mounts the gateway's Secret, without its key and without waiting for it", () => {
  const { init, volumes } = valuesWith({ gatewayCa: { secret: "tls" } }).workloads.api;
  const { keys, optional } = init["trust-bundle"].volumes["gateway-ca"];
  assert.deepEqual({ keys, optional }, { keys: ["ca.crt"], optional: true });
  assert.ok(!Object.values(volumes).some(({ secret }) => secret === "tls"));
});

test("Another issuer replaces the pods with a bundle, and no others", () => {
  const before = valuesWith({ internalTls });
  const after = valuesWith({ internalTls: { ...internalTls, issuer: "corp" } });
  assert.notDeepEqual(after.workloads.api, before.workloads.api);
  assert.deepEqual([after.workloads.other, after.jobs], [before.workloads.other, before.jobs]);
});

test("Without a private CA, a pod needs no bundle", () => {
  const { api, other } = valuesWith({}).workloads;
  assert.deepEqual([api.init, api.volumes], [other.init, other.volumes]);
});
