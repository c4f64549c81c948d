import { serviceNames } from "../../settings/schema";
import { servicesOverlay } from "../services-overlay";
import { up } from "../up";

const clusterDomain = "k8s.example";

/** A site's own PYTHONPATH must hide neither the audit filter nor nova_api.py. */
const withPythonPath = (name: string): object => ({
  patches: [
    {
      target: { kind: "Deployment", name },
      patch: [
        {
          op: "add",
          path: "/spec/template/spec/containers/0/env/-",
          value: { name: "PYTHONPATH", value: "/site" },
        },
      ],
    },
  ],
});

/** The settings that each service must implement in its own way. The other scenarios run without them. */
const settings = {
  "genestack:audit": true,
  "genestack:clusterDomain": clusterDomain,
  "genestack:internalTls": true,
  "genestack:logFormat": "json",
  "genestack:monitoring": { enabled: true },
  "genestack:nodeCertificates": true,
  "genestack:region": "dfw",
  "genestack:glance": withPythonPath("glance-api"),
  "genestack:nova": withPythonPath("nova-api"),
};

/** Deploys `aio` with all services and those settings, of which `changes` replaces some. Returns the environment for clients. */
export function deployAllServices(changes: object = {}): Promise<Record<string, string>> {
  const overlay = servicesOverlay(serviceNames, { ...settings, ...changes });
  return up({ stack: "aio", cluster: "local", overlay, clusterDomain });
}
