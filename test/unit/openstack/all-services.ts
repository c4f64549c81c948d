import * as pulumi from "@pulumi/pulumi";
import type { Backups } from "../../../components/backup";
import { Cache, Database, Queue } from "../../../components/infrastructure";
import { installServices, type Services } from "../../../components/install/services";
import { specOf } from "../../../settings/footprints";
import { cloudSettings } from "../../../settings/read";
import { serviceNames } from "../../../settings/schema";
import { type Engine, record } from "../infrastructure/record";

/** With every setting that adds a Secret which a Job fills. */
const settings = {
  footprint: "aio",
  domain: "cloud.example.org",
  imageRegistry: "registry.example.org",
  services: serviceNames,
  nodeCertificates: "true",
  glance: { config: { "glance-api.conf": { DEFAULT: { use_keystone_limits: true } } } },
  nova: { config: { "nova.conf": { quota: { driver: "nova.quota.UnifiedLimitsDriver" } } } },
  cinder: {
    backends: {
      ceph: {
        type: "rbd",
        pool: "volumes",
        user: "cinder",
        secret: "ceph",
        secretUuid: "457eb676-33da-42ec-9a8c-9293d545c337",
        monitors: ["10.0.0.1"],
      },
    },
  },
  octavia: { amphora: {} },
  ironic: {
    network: {
      physicalNetwork: "physnet1",
      subnet: "10.20.0.0/24",
      gateway: "10.20.0.1",
      pool: { start: "10.20.0.10", end: "10.20.0.250" },
    },
  },
};

export const spec = specOf(cloudSettings(settings));

/** The same with one release for all services. */
export const specWithRelease = (release: string) => specOf(cloudSettings({ ...settings, release }));

/** The objects that OVN patches for its RBAC. */
const southbound = [
  { apiVersion: "apps/v1", kind: "StatefulSet", metadata: { name: "ovn-sb" }, spec: {} },
  { apiVersion: "v1", kind: "Service", metadata: { name: "ovn-sb-0" }, spec: { ports: [] } },
  {
    apiVersion: "networking.k8s.io/v1",
    kind: "NetworkPolicy",
    metadata: { name: "ovn-sb" },
    spec: { ingress: [{}] },
  },
];

const renderOvn: Engine["render"] = ({ release_name }) => (release_name === "ovn" ? southbound : []);

/** Installs all services on a mock engine. */
export async function recordServices({
  render = renderOvn,
  backups,
  cloud = spec,
}: { render?: Engine["render"]; backups?: Backups; cloud?: typeof spec } = {}) {
  let installed!: Services;
  const recording = await record(
    (opts) => {
      const server = { namespace: "openstack", image: "server:1", replicas: 1, storage: { size: "1Gi" } };
      const infrastructure = {
        database: new Database("database", server, opts),
        queue: new Queue("queue", server, opts),
        cache: new Cache("cache", { ...server, memory: 64 }, opts),
        backups,
      };
      installed = installServices(cloud, infrastructure, {
        parent: new pulumi.ComponentResource("test:test:Cloud", "cloud", {}, opts),
        namespace: new pulumi.ComponentResource("test:test:Namespace", "openstack"),
        priorityClass: new pulumi.ComponentResource("test:test:PriorityClass", "priority"),
      });
    },
    { render },
  );
  return { installed, recording };
}
