import * as pulumi from "@pulumi/pulumi";
import { cephStorageName } from "../service/ceph-settings";
import { administrator } from "../service/registration";
import { createScriptJob, type ScriptJobArgs } from "../service/script-job";
import type { IdentityService, OpenStackService } from "../service/service";
import { portsOf } from "../service/service-url";
import { endpointPort } from "../service/storage";
import { type Resources, resourcesFile } from "./settings";

interface DeclaredResourcesArgs extends ScriptJobArgs {
  resources: Resources;
  /** Whether images are stored in Ceph, which can clone only raw ones. */
  cephImages: boolean;
  region: string;
  keystone: IdentityService;
  /** The services that hold the resources. */
  services: OpenStackService[];
}

/** Flavors, images, networks, volume types, aggregates and projects. A Job applies them whenever they change. */
export class DeclaredResources extends pulumi.ComponentResource {
  constructor(name: string, args: DeclaredResourcesArgs, opts?: pulumi.ComponentResourceOptions) {
    super("genestack:openstack:DeclaredResources", name, {}, opts);
    const { namespace, resources, region, keystone, services } = args;
    const job = {
      component: "apply",
      script: "declared_resources.py",
      input: { file: resourcesFile, content: resources },
      env: [
        ...administrator(keystone),
        { name: "REGION", value: region },
        ...(args.cephImages ? [{ name: "RAW_STORE", value: cephStorageName }] : []),
      ],
      egress: [
        ...[...new Set(portsOf(services))].map((port) => ({ port, namespace })),
        ...downloadPorts(resources).map((port) => ({ port })),
      ],
    };
    const dependsOn = pulumi.all(services.map(({ ready }) => ready)).apply((all) => all.flat());
    createScriptJob(name, job, args, { parent: this, dependsOn });
    this.registerOutputs({});
  }
}

/** Includes the standard ports, because download servers redirect to mirrors. */
const downloadPorts = ({ images = {} }: Resources): number[] => [
  ...new Set(Object.values(images).flatMap(({ url }) => [80, 443, endpointPort(url)])),
];
