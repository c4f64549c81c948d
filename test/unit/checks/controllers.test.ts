import assert from "node:assert/strict";
import { test } from "node:test";
import { checkControllers, installedByCloud } from "../../../components/checks/controllers";
import { cloudSettings } from "../../../settings/read";

const deployments = (annotations) =>
  ["envoy-gateway", "cert-manager"].map((name) => ({ metadata: { name, annotations } }));

const existing = { name: "shared", namespace: "infra" };
const withGatewayOf = (gatewayClassName) => ({
  siteGateway: { gateways: [{ metadata: existing, spec: { gatewayClassName } }] },
});

function findings(settings, cluster = {}) {
  const running = { workloads: deployments({ [installedByCloud]: "true" }), certManagers: ["operators"] };
  const chosen = cloudSettings({ footprint: "base", domain: "cloud.example.org", ...settings });
  return checkControllers({ ...running, ...cluster }, chosen)
    .map(({ what }) => what)
    .join();
}

const ofClass = (name) => ({ gateway: { class: name, certificate: { secret: "cloud-tls" } } });
const withIssuer = { gateway: { certificate: { issuer: "corp" } } };

test("A Gateway or class may not depend on the Envoy Gateway that naming it uninstalls", () => {
  assert.match(findings(ofClass("genestack")), /Envoy Gateway, which this update would uninstall$/);
  assert.match(findings({ gateway: existing }, withGatewayOf("genestack")), /Envoy Gateway/);
  assert.equal(findings(ofClass("cilium")), "");
  assert.equal(findings({ gateway: existing }, withGatewayOf("cilium")), "");
  assert.equal(findings({}), "");
});

test("An issuer may not depend on the cert-manager that naming it uninstalls", () => {
  assert.match(findings(withIssuer), /cert-manager, which this update would uninstall$/);
  assert.match(findings({ internalTls: { issuer: "corp" } }), /cert-manager/);
  assert.equal(findings(withIssuer, { certManagers: ["operators", "cert-manager"] }), "");
  assert.equal(findings({ ...withIssuer, internalTls: true }), "");
});

test("Controllers that a program installs beside the cloud can be used", () => {
  for (const settings of [ofClass("genestack"), withIssuer])
    assert.equal(findings(settings, { workloads: deployments({}) }), "");
});
