import type { z } from "zod";
import type { Files } from "../../releases/catalogue/check";
import type { FileFacts, PluginSource } from "../../releases/catalogue/model";
import type { PublishedBuilds } from "../../releases/publishers";
import type { Forks } from "../../releases/services";
import type { Component } from "../../releases/versions";
import type { Check } from "../live/check";
import type { ServiceBackends } from "./backend-facts";
import type { CloudSpec } from "./cloud-spec";
import type { LastingEffect } from "./lasting";
import type { ImageNeed, NodeNeed, SecretNeed, SharedVolumeNeed } from "./needs";
import type { ServiceSettings } from "./settings";
import type { Workaround } from "./workarounds";

/**
 * What the rest of the project knows about a service. It must not import Pulumi's SDK, which takes a second to load: the CLI and
 * `make` read the definitions too.
 */
export interface ServiceDefinition<Spec extends CloudSpec = CloudSpec> {
  /** Resource name and settings key. Part of the URNs. */
  name: Component;
  /** The class that components/openstack exports. Its `install` adds the service to a cloud. */
  kind: string;
  /** Whether a cloud has it unless `genestack:services` is set. Default: false. */
  byDefault?: true;
  /** Services that must be installed with it, and before it. */
  requires: readonly Component[];
  /** Workload -> how clients reach it. The first one is the service's own. */
  endpoints: Record<string, Endpoint>;
  /** Schema of `genestack:NAME`. The folder's settings.yaml describes the keys. */
  settings: z.ZodType<ServiceSettings>;
  upstream: Upstream;
  backup?: BackupFacts<Spec>;
  backends?: ServiceBackends;
  /** Its options and settings whose effect outlives them. */
  lasting?: readonly LastingEffect[];
  /** Value of the label app.kubernetes.io/name -> node roles whose taints its DaemonSets tolerate. Default: all roles. */
  agentRoles?: Record<string, ("compute" | "network")[]>;
  /** The options that the service sets itself and that decide which option groups exist. */
  optionDefaults?: (draft: Draft<Spec>) => Files;
  /** Mistakes in its own keys that the schema cannot find. */
  wrongSettings?: (draft: Draft<Spec>) => string[];
  /** Mistakes in the OpenStack options under its own keys. `config` is checked anyway. */
  wrongOptions?: (draft: Draft<Spec>) => string[];
  /** Throws a UserError for valid settings that do not work together. Like the functions below, only if it is installed. */
  check?: (spec: Spec) => void;
  /** Its own checks of the cluster and of an update. */
  checks?: readonly Check<Spec>[];
  /** For `genestack status`, if its programs report to the database that they are up. */
  heartbeats?: {
    /** SQL, as `serviceQuery` builds it, for a value of the option service_down_time. */
    query: (serviceDownTime?: number) => string;
    /** The command that disables a program, without its host and name. */
    disable: string;
  };
  /** References of the images that it runs besides its own. */
  images?: (spec: Spec) => string[];
  imageNeeds?: (spec: Spec) => ImageNeed[];
  nodeNeeds?: (spec: Spec) => NodeNeed[];
  secretNeeds?: (spec: Spec) => SecretNeed[];
  volumeNeeds?: (spec: Spec) => SharedVolumeNeed[];
}

export interface Endpoint {
  /** Service type in the service catalog: https://service-types.openstack.org/. Default: it is not in the catalog. */
  type?: string;
  /** Other types under which it is registered. */
  aliases?: string[];
  /** Port of its Service. */
  port: number;
  /** Used if the cloud's domain is an IP address. */
  nodePort: number;
  /** Hostname under the cloud's domain. */
  host: string;
  /** What `genestack verify` requests below its URL. Default: nothing. */
  probe?: Probe;
}

/** A GET request that succeeds for a project member. */
export interface Probe {
  /** PROJECT stands for the project's ID. */
  path: string;
  headers?: Record<string, string>;
  /** For an API that serves only administrators. */
  asAdmin?: true;
}

/** A stack's settings while they are being checked: the top-level keys that are valid. */
export interface Draft<Spec extends CloudSpec> {
  settings: Partial<Spec["settings"]>;
  footprint?: Spec["footprint"];
}

/** A test requires each Secret that a Job fills to be in one of the lists. */
interface BackupFacts<Spec> {
  /** Secrets with the keys that decrypt what its databases hold. */
  keys?: string[];
  /** The same for Secrets that only some settings create. */
  optionalKeys?: (spec: Spec) => string[];
  /** Secrets that its Jobs fill again after a loss. */
  disposable?: string[];
  /** Whether its databases can be restored without those of the other services. Default: false. */
  restorableAlone?: true;
}

/** Facts about the upstream project. After a change, run `make reference`, which copies them to where they are read. */
export interface Upstream {
  /** Python package -> release -> version, or `*` for any. The first package has the service's code. */
  packages: Record<string, Record<string, string>>;
  /** Whether its packages have a lock file of their own. Default: false. */
  ownLock?: true;
  /** Image name -> its published builds. */
  images: Record<string, PublishedBuilds>;
  /** Its daemons that fork workers, each with its own database connections. Default: one process per daemon. */
  forks?: Forks;
  /** Configuration file -> what the option catalogue needs besides the packages. */
  files?: Record<string, FileFacts>;
  /** `group.option` -> the plugins that it may name. `*` stands for any group. `npm run catalogue` lists them. */
  plugins?: Record<string, PluginSource>;
  /** Whether heat/engine/resources/openstack has resource types for it. Default: false. */
  heatResources?: true;
  /** Whether Skyline has pages for it. Default: false. */
  skylinePages?: true;
  /** Module of a Horizon plugin that is loaded only if the service is installed. */
  horizonPlugin?: string;
  tempest?: TempestPlugin;
  workarounds?: Workaround[];
}

interface TempestPlugin {
  /** A Python requirement. */
  plugin: string;
  /** Its option in [service_available]. */
  available?: string;
  /** The IDs of its tests, which form a set named after the service type. Default: they belong to Tempest's own sets. */
  tests?: RegExp;
  /** Whether they are scenarios, which need networks and run one at a time. Default: false. */
  scenarios?: true;
}
