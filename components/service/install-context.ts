import type * as pulumi from "@pulumi/pulumi";
import type { Config } from "../../releases/catalogue/types";
import type { Component } from "../../releases/versions";
import type { CloudSpec } from "./cloud-spec";
import type { IdentityService, OpenStackService, OpenStackServiceArgs } from "./service";

/** What `Cloud` passes to the static method `install` of a service's class. */
export type InstallContext<Spec extends CloudSpec = CloudSpec> = Spec & {
  /** The arguments that all services have. */
  args: <Name extends Component>(
    name: Name,
  ) => OpenStackServiceArgs<Config<Name>> & { keystone: IdentityService };
  opts: pulumi.ComponentResourceOptions;
  /** For the servers and node agents that a service depends on. */
  infrastructure: { priorityClassName: string; opts: pulumi.ComponentResourceOptions };
  /** A service that is installed before this one. */
  get: <Service = OpenStackService>(name: Component) => Service;
  /** The services that are installed before this one and are in the service catalog. */
  catalog: OpenStackService[];
  /** All services, including those that are installed later. */
  all: Promise<OpenStackService[]>;
  publicUrlOf: (name: Component) => string;
};
