import assert from "node:assert/strict";
import { test } from "node:test";
import { addresses } from "../../settings/addresses";
import { defaultServices, serviceNames } from "../../settings/schema";
import { objectsOf, previewSteps, withoutInternalTls } from "../support/preview";

test("Services that a cloud has only where it names them stand beside the others", async () => {
  const gateway = { class: "public", certificate: { issuer: "letsencrypt" } };
  const settings = {
    "genestack:services": serviceNames,
    "genestack:gateway": gateway,
    ...withoutInternalTls,
  };
  const objects = objectsOf(await previewSteps("base", settings));
  const routes = objects.filter(({ object }) => object.kind === "HTTPRoute");
  const hosts = routes.flatMap(({ object }) => object.spec.hostnames);
  const further = serviceNames.filter((name) => !defaultServices.includes(name));
  assert.ok(further.length > 0);
  for (const service of further)
    for (const { host } of Object.values(addresses[service]))
      assert.ok(hosts.includes(`${host}.cloud.example.org`), host);
});

test("Of amphorae's controllers and Ironic's conductors, one container each has powers", async () => {
  const pool = { start: "10.1.0.10", end: "10.1.0.99" };
  const steps = await previewSteps("base", {
    "genestack:services": [
      "keystone",
      "glance",
      "placement",
      "neutron",
      "nova",
      "octavia",
      "ironic",
      "masakari",
      "designate",
    ],
    "genestack:internalTls": true,
    "genestack:neutron": { providerNetworks: { rack: { bridge: "br-rack" } } },
    "genestack:designate": { pools: { internal: { nameServers: ["ns.example.org"] } } },
    "genestack:octavia": { amphora: { image: "amphora:16.0" } },
    "genestack:ironic": {
      network: { physicalNetwork: "rack", subnet: "10.1.0.0/24", gateway: "10.1.0.1", pool },
    },
  });
  const sets = objectsOf(steps).filter(({ object }) => object.kind === "StatefulSet");
  for (const [name, expected] of Object.entries({
    "octavia-controller": "port",
    "ironic-conductor": "tftp",
  })) {
    const { spec } = sets.find(({ object }) => object.metadata.name === name)!.object.spec.template;
    assert.equal(spec.securityContext.runAsUser, 42424);
    const powerful = [...spec.initContainers, ...spec.containers].filter(
      ({ securityContext, volumeMounts }) =>
        /"runAsUser"|"privileged"|"add"|openvswitch/.test(JSON.stringify([securityContext, volumeMounts])),
    );
    assert.deepEqual(
      powerful.map(({ name }) => name),
      [expected],
    );
  }
});
