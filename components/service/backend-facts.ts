/** A list item NAME or NAME:TYPE, with the options of the group NAME. */
export interface EnabledBackend {
  name: string;
  type?: string;
  options: Record<string, string | undefined>;
}

/** How a service's resources depend on its backends, so that an update does not remove one that is in use. */
export interface BackendFacts {
  /** What the service calls one, such as `store`. */
  noun: string;
  /** The setting that declares them, under the service's key. */
  setting: string;
  /** The API's configuration file. */
  file: string;
  /** Group -> the option that lists them. */
  lists: Record<string, string>;
  /** What depends on them, in the plural. */
  resources: string;
  /** Whether `next` serves the resources of `current`. */
  succeeds: (current: EnabledBackend, next: EnabledBackend) => boolean;
  /** SQL with a row for each backend in use: its name, and the number of its resources. */
  usage: string;
}
