import type { Patch } from "../../chart";
import { nodeCaVolume, nodeCaWorkload, nodeIdentity, withNodeCertificate } from "../../service/node-ca";
import type { WorkloadValues } from "../../service/values";
import { identityVolume, ovnIdentity, ovnPorts } from "./access";

/*
 * With per-node certificates, a node may change only its own rows in the southbound database, and cannot connect to the
 * northbound one: https://docs.ovn.org/en/latest/tutorials/ovn-rbac.html
 */

/** The southbound database's listener with the role `ovn-controller`. */
export const rbacPort = 6645;

/** The same database servers at that port. */
export const atRbacPort = (servers: string): string =>
  servers.replaceAll(`:${ovnPorts.sb.clients}`, `:${rbacPort}`);

/** The TLS options of an OVN client with its node's certificate. */
export const nodeTls = [
  `--private-key=${nodeIdentity.key}`,
  `--certificate=${nodeIdentity.certificate}`,
  `--ca-cert=${nodeIdentity.ca}`,
];

type Workloads = Record<string, WorkloadValues>;

/** Adds the CA and the listener, and takes the shared key from the controllers. */
export function withRbac(workloads: Workloads, namespace: string, image: string): Workloads {
  const issuer = { service: "ovn", namespace, image };
  const ca = nodeCaWorkload({
    ...issuer,
    accounts: "ovn-controller|ovn-gateway|neutron-metadata-agent",
    trust: ovnIdentity.file,
  });
  const controllers = ["controller", "gateway"]
    .filter((name) => name in workloads)
    .map((name) => [name, withNodeCertificate(withoutSharedKey(workloads[name]!), issuer)]);
  const sb = workloads.sb!;
  return {
    ...workloads,
    ...Object.fromEntries(controllers),
    "node-ca": {
      ...ca,
      replicas: workloads.northd!.replicas,
      dependsOn: [...ca.dependsOn!, "Job/identity"],
      volumes: { ...ca.volumes, identity: identityVolume },
    },
    sb: {
      ...sb,
      env: [{ name: "RBAC_PORT", value: `${rbacPort}` }],
      dependsOn: [...sb.dependsOn!, "Deployment/node-ca"],
      volumes: { ...sb.volumes, ca: { ...nodeCaVolume("ovn"), keys: ["ca.crt"] } },
    },
  };
}

function withoutSharedKey(controller: WorkloadValues): WorkloadValues {
  return {
    ...controller,
    env: controller.env!.map((variable) =>
      "value" in variable && variable.name === "OVN_SB_DB"
        ? { ...variable, value: atRbacPort(variable.value!) }
        : variable,
    ),
    volumes: Object.fromEntries(
      Object.entries(controller.volumes!).filter(([, volume]) => volume !== identityVolume),
    ),
  };
}

const controlPlane = {
  matchExpressions: [
    { key: "app.kubernetes.io/name", operator: "In", values: ["ovn", "neutron", "octavia", "exporters"] },
    {
      key: "app.kubernetes.io/component",
      operator: "NotIn",
      values: ["controller", "gateway", "ovsdb", "vswitchd", "metadata-agent"],
    },
  ],
};

const port = { port: rbacPort, protocol: "TCP" };

/** ovsdb-server trusts the same CAs on all listeners, so only the NetworkPolicy keeps nodes from the unrestricted one. */
export const rbacPatches: Patch[] = [
  {
    target: { kind: "StatefulSet", name: "ovn-sb" },
    patch: {
      spec: {
        template: {
          spec: {
            containers: [{ name: "sb", ports: [{ name: "rbac", containerPort: rbacPort, protocol: "TCP" }] }],
          },
        },
      },
    },
  },
  {
    target: { kind: "Service", name: "ovn-sb-\\d+" },
    patch: [{ op: "add", path: "/spec/ports/-", value: { name: "rbac", ...port } }],
  },
  {
    target: { kind: "NetworkPolicy", name: "ovn-sb" },
    patch: [
      { op: "add", path: "/spec/ingress/0/from", value: [{ podSelector: controlPlane }] },
      { op: "add", path: "/spec/ingress/-", value: { ports: [port] } },
    ],
  },
];
