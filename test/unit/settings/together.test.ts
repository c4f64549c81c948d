import assert from "node:assert/strict";
import { test } from "node:test";
import { footprints } from "../../../settings/footprints";
import { readSettings } from "../../../settings/read";
import { checkTogether } from "../../../settings/together";

const check = (over: Record<string, unknown>, footprint: "aio" | "base" = "aio") => {
  const texts = Object.entries(over).map(([key, value]) => [
    `genestack:${key}`,
    typeof value === "string" ? value : JSON.stringify(value),
  ]);
  const settings = readSettings({
    "genestack:footprint": footprint,
    "genestack:domain": "example.org",
    ...Object.fromEntries(texts),
  });
  checkTogether(settings, footprints[footprint]);
};
const nfs = { type: "nfs", shares: ["10.0.0.9:/a"] };

test("volumes that are files of the cluster are refused where servers run on several nodes", () => {
  const trial = { cinder: { backends: { nfs, trial: { type: "files", size: "1Gi" } } } };
  assert.throws(() => check(trial, "base"), /cinder\.backends\.trial: .*driver libvirt.*fix: .*nfs/s);
  check(trial);
  check({ ...trial, nova: { compute: { driver: "fake" } } }, "base");
  check({ cinder: { backends: { nfs } } }, "base");
});

test("a log-in without a registry is refused", () => {
  const imageRegistryLogin = { username: "puller", password: "s3cret" };
  assert.throws(() => check({ imageRegistryLogin }), /fix: set genestack:imageRegistry/);
  check({ imageRegistryLogin, imageRegistry: "registry.example.org" });
});
