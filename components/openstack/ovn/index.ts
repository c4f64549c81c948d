import * as pulumi from "@pulumi/pulumi";
import { HelmChart, type KubeObject, type Patch } from "../../chart";
import type { Storage } from "../../infrastructure";
import { ownChart } from "../../infrastructure/charts";
import { labelsOf } from "../../infrastructure/labels";
import { filledSecret } from "../../service/filled-secret";
import { nodeCaVolume } from "../../service/node-ca";
import { withProgramFolders } from "../../service/program-folders";
import type { Network } from "./network";
import { ovnIdentity, ovnPorts } from "./access";
import { ovnValues } from "./ovn-values";
import { keepVolumeTemplates, sizeVolumes } from "./ovn-volumes";
import { rbacPatches } from "./rbac";

export interface OvnArgs extends Network {
  namespace: string;
  images: {
    /** OVN's databases, northd and controller. */
    ovn: string;
    /** The Open vSwitch that the controller works with. */
    openvswitch: string;
    /** Any of OpenStack's: its Python makes the key. */
    openstack: string;
  };
  /** Servers of each database: one, or an odd number that votes. */
  servers: number;
  /** Of each server of a database. */
  storage: Storage;
  /** Keep the databases, and the key to them, when the stack is destroyed. Default: true. */
  retain?: boolean;
  /** Whether each node has its own certificate, and may change only its own rows. Default: all share one key. */
  nodeCertificates?: boolean;
  /** PriorityClass of the pods. Default: the cluster's. */
  priorityClassName?: string;
  /** What a container asks for. Default: 100m, 128Mi. */
  requests?: { cpu: string; memory: string };
  /** Applied to the objects. */
  patches?: Patch[];
}

/**
 * OVN: networks of instances, from what Neutron wants down to the flows of each node's Open vSwitch. It is Neutron's own,
 * apart from whatever network plugin the cluster has. https://docs.ovn.org/en/latest/ref/ovn-architecture.7.html
 */
export class Ovn extends pulumi.ComponentResource {
  /** The servers of what is wanted, as OVN's clients read them: `ssl:ovn-nb-0.openstack.svc:6641,...` */
  readonly northbound: string;
  /** The servers of what is. */
  readonly southbound: string;
  readonly nodeCertificates?: boolean;
  /** What must be ready before networks can be made. */
  readonly ready: pulumi.Output<pulumi.Resource[]>;
  private rendered?: KubeObject[];

  constructor(name: string, args: OvnArgs, opts?: pulumi.ComponentResourceOptions) {
    super("genestack:openstack:Ovn", name, {}, opts);
    this.northbound = servers("nb", args);
    this.southbound = servers("sb", args);
    const { namespace, retain = true } = args;
    this.nodeCertificates = args.nodeCertificates;
    const secrets = [ovnIdentity, ...(args.nodeCertificates ? [nodeCaVolume("ovn")] : [])].map(({ secret }) =>
      filledSecret(
        { name: secret, namespace, labels: labelsOf("ovn", "ovn", "identity") },
        { retain, parent: this },
      ),
    );
    this.ready = new HelmChart(
      `${name}-chart`,
      {
        chart: ownChart("openstack-service"),
        releaseName: "ovn",
        namespace,
        values: withProgramFolders(ovnValues({ ...args, ...this })),
        patches: [...(args.patches ?? []), ...(args.nodeCertificates ? rbacPatches : [])],
        check: (objects) => {
          this.rendered = objects;
        },
      },
      { parent: this, dependsOn: secrets, transformations: [keepVolumeTemplates] },
    ).ready;
    sizeVolumes(args, { parent: this, dependsOn: this.ready });
    this.registerOutputs({ northbound: this.northbound, southbound: this.southbound });
  }

  /** Its objects, patched; undefined before they are rendered. */
  get objects(): KubeObject[] | undefined {
    return this.rendered;
  }
}

const servers = (database: "nb" | "sb", args: Pick<OvnArgs, "servers" | "namespace">): string =>
  Array.from(
    { length: args.servers },
    (_, number) => `ssl:ovn-${database}-${number}.${args.namespace}.svc:${ovnPorts[database].clients}`,
  ).join(",");
