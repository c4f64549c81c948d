/**
 * What is known of the options that OpenStack's services read, as releases/catalogue/data/*.json holds it. The terms are
 * those of oslo.config (https://docs.openstack.org/oslo.config/latest/reference/types.html).
 */

/** Which values an option takes. */
export type OptionType =
  | {
      type: "string";
      choices?: string[];
      pattern?: string;
      maxLength?: number;
      ignoreCase?: true;
      quotes?: true;
    }
  | { type: "boolean" }
  | { type: "integer" | "float" | "port"; min?: number; max?: number; choices?: number[] }
  /** Commas between the items; `bounds`: in brackets. */
  | { type: "list"; items: OptionType; bounds?: true }
  /** `key:value`, commas between the pairs; `bounds`: in braces. */
  | { type: "dict"; values: OptionType; bounds?: true }
  /** Given once per value. */
  | { type: "multi"; items: OptionType }
  /** `1-5`, or one number. */
  | { type: "range"; min?: number; max?: number }
  | { type: "ip" | "host-address" | "host-domain"; version?: 4 | 6 }
  | { type: "hostname" }
  | { type: "uri"; schemes?: string[]; maxLength?: number }
  /** A class of the service's own, whose values are not known. */
  | { type: "other" };

/** One option of a group. */
export type Option = OptionType & {
  /** None: the option has none, it depends on the machine, or it is a secret's, which are published and good for nothing. */
  default?: unknown;
  /** What documentation shows in place of a default that depends on the machine. */
  sample?: unknown;
  required?: true;
  /** Not for a file that others may read. */
  secret?: true;
  /** Taken up while the service runs, when it is told to reload. */
  mutable?: true;
  advanced?: true;
  /** Does nothing soon, or already: the release since when it is deprecated for removal, where it is said. */
  deprecated?: string | true;
  /** Deprecated names that still work, `group.option`. */
  formerly?: string[];
};

/** An option in some of the releases: `2024.1-2025.1`, or one release. */
export type Variant = Option & { releases?: string };

/** Group -> option -> what it is: in all releases that its file exists in, or in each of several. */
export type Groups = Record<string, Record<string, Variant | Variant[]>>;

/** A configuration file of a service. */
export interface CatalogueFile {
  /** Releases that have the file, where not all have it. */
  releases?: string;
  /** Libraries of libraries.json whose options the file may hold too, and since when; options given in `groups` win. */
  libraries: Record<string, string>;
  groups: Groups;
  /** Groups whose names the user chooses, by what they are: backend, store. Which names: families.ts. */
  families?: Record<string, Family>;
}

/** What groups of one kind may hold. */
export interface Family {
  /** Options beside those of `group`. */
  options: Groups[string];
  /** A group of the file, such as backend_defaults, whose options such a group takes too. */
  group?: string;
  /** Driver (a class, a type) -> the options that it reads; those of no driver are for all. */
  drivers?: Record<string, string[]>;
}

/** data/<service>.json */
export interface ServiceCatalogue {
  /** Releases that are known, in order. */
  releases: string[];
  files: Record<string, CatalogueFile>;
}

/** data/libraries.json: namespace of oslo.config, such as oslo.messaging -> options. */
export interface LibraryCatalogue {
  releases: string[];
  libraries: Record<string, Groups>;
  /** Plugin of keystoneauth, as `auth_type` names it -> options that it adds to the group of `auth_type`. */
  authPlugins: Record<string, Groups[string]>;
}

/** A rule of oslo.policy: who may do what, https://docs.openstack.org/oslo.policy/latest/ */
export interface Rule {
  /** The check as it is where no policy says otherwise. */
  default: string;
  /** What tokens must be of; any of them where there is none. */
  scopes?: ("domain" | "project" | "system")[];
  /** Does nothing soon: the release since when it is deprecated for removal, where it is said. */
  deprecated?: string | true;
  /** A deprecated name that still works; other rules may have had the same. */
  formerly?: string;
  /** The earlier default. It also grants access, unless `[oslo_policy] enforce_new_defaults` is true. */
  legacy?: string;
  /** HTTP methods of the operations that the rule documents. */
  methods?: string[];
}

/** A rule in some of the releases: `2024.1-2025.1`, or one release. */
export type RuleVariant = Rule & { releases?: string };

/** data/policies.json: service -> releases that are known, in order, and the rules by their names. */
export type PolicyCatalogue = Record<
  string,
  { releases: string[]; rules: Record<string, RuleVariant | RuleVariant[]> }
>;

/** Where a service finds the plugins that an option names: in a group of entry points, or among the classes of a package. */
export type PluginSource =
  | string
  | {
      classes: string;
      /** Regular expression for their names. */
      named: string;
      /** Whether the option names them without their module. */
      bare?: true;
      /** Those that this project adds. */
      also?: string[];
    };

/** data/plugins.json: service, or `libraries` -> `group.option` -> plugin -> the releases that have it. */
export type PluginCatalogue = Record<string, Record<string, Record<string, string>>>;

/** What is known about a configuration file besides the options that the service's packages list. */
export interface FileFacts {
  /** Its namespaces for oslo-config-generator, without those of libraries. */
  namespaces?: string[];
  /** Options that the service registers without listing them. Each part names the file that registers it. */
  unlisted?: Groups;
  namings?: Naming[];
  /** The file that all programs read which read this one: all of it may stand here. */
  base?: string;
  /** Other files that programs read together with this one -> which of their groups may stand here; all: `*`. */
  together?: Record<string, string[]>;
  /** Groups that the service lists since a release, and has read before. */
  listedSince?: Record<string, string>;
  /** Groups with the options of [privsep] for a part of the service that may do more: `cfg_section` in the code. */
  privsep?: string[];
  /** Options that take values of other types than their default, which is all that the catalogue has of their type. */
  anyValue?: string[];
}

/** How a service finds the groups whose names the user chooses, as its code does. */
export interface Naming {
  /** Of the catalogue's `families`. */
  family: string;
  /** Group and option that list the names. */
  list: [group: string, option: string];
  /** What precedes the listed name in the group's name. */
  prefix?: string;
  /** A deprecated prefix. */
  formerPrefix?: string;
  /** Option of such a group that says what drives it, where the list does not. */
  driver?: string;
  /** Groups that are there without being listed, and what drives them. */
  always?: Record<string, string | null>;
  /** What such groups hold beside what the catalogue says: the services document none of these. */
  options?: Groups[string];
  /** A group that the service documents as one of these, and reads only where the list names it. */
  example?: string;
}
