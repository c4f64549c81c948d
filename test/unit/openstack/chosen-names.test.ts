import assert from "node:assert/strict";
import { test } from "node:test";
import { cinder } from "../../../components/openstack/cinder";
import { glance } from "../../../components/openstack/glance";
import { nova } from "../../../components/openstack/nova";
import { serviceValues } from "../../../components/service/service-values";
import { defaultServices } from "../../../settings/schema";
import { cloudSettings } from "../../../settings/read";
import { around } from "./around";

/* Backends, stores and compute groups lend their names to sections, files, volumes and workloads, where the service has its own. */

const surroundings = around({ exposed: { novncproxy: { publicUrl: "https://novnc.example.org" } } });
const rbd = (owner) => ({
  type: "rbd",
  pool: `${owner}-pool`,
  user: `${owner}-user`,
  secret: `${owner}-secret`,
  monitors: [`${owner}-monitor`],
});
const secretUuid = "457eb676-33da-42ec-9a8c-9293d545c337";

const subjects = {
  cinder: {
    settings: (name) => ({
      backends: { [name]: { ...rbd("site"), secretUuid } },
      backup: rbd("site-backup"),
    }),
    describe: cinder,
    refused: ["barbican", "nova"],
  },
  glance: {
    settings: (name) => ({ stores: { [name]: rbd("site") } }),
    describe: (args) => glance({ ...args, storage: { size: "1Gi", accessMode: "ReadWriteOnce" } }),
    refused: ["barbican"],
  },
  nova: {
    settings: (name) => ({ computeGroups: { [name]: { label: { group: "site-label" } } } }),
    describe: (args) =>
      nova({ ...args, compute: { driver: "fake" }, neutron: { metadataSecret: "it" }, bareMetal: true }),
    refused: ["ironic"],
  },
};

/** The keys and sections in a service's values, and their ends: a group ironic is named like compute-ironic. */
function namesIn(text) {
  const keys = [...text.matchAll(/"([\w.-]+)":|\\n\[([\w-]+)\]\\n/g)].map((match) => match[1] ?? match[2]);
  const parts = keys.flatMap((key) => key.split(".")).map((key) => key.split("-"));
  const ends = parts.flatMap((words) => words.map((_, index) => words.slice(index).join("-")));
  return [...new Set(ends)].filter((name) => /^[a-z][a-z0-9-]{1,25}$/.test(name)).sort();
}

const siteValuesIn = (text) => text.match(/site-[a-z-]+/g).sort();

for (const [service, { settings, describe, refused }] of Object.entries(subjects)) {
  const textOf = (name) =>
    JSON.stringify(serviceValues(describe({ ...surroundings, ...settings(name) }), surroundings));
  const services = [...defaultServices, "ironic"];
  const read = (name) =>
    cloudSettings({ footprint: "aio", domain: "example.org", services, [service]: settings(name) });

  test(`A name that ${service} uses itself either works, or is refused`, () => {
    const neutral = textOf("neutral");
    const names = namesIn(neutral);
    assert.ok(names.length > 50);
    const losing = names.filter((name) => `${siteValuesIn(textOf(name))}` !== `${siteValuesIn(neutral)}`);
    assert.deepEqual(losing, refused);
    read("neutral");
    for (const name of refused)
      assert.throws(() => read(name), new RegExp(`genestack:${service}\\..*${name}`));
  });
}

test("Without Ironic, a compute group can be named ironic", () => {
  const { nova } = cloudSettings({
    footprint: "aio",
    domain: "example.org",
    nova: subjects.nova.settings("ironic"),
  });
  assert.ok(nova.computeGroups.ironic);
});
