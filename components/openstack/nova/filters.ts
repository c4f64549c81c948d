import { UserError } from "../../../lib/error";

/** What decides which filters the scheduler needs. */
export interface Scheduling {
  /** Whether Blazar reserves its hosts and servers. Default: false. */
  reservations?: boolean;
  /** The declared flavors and aggregates, for which the scheduler gets the filters that they need. Default: none. */
  declared?: {
    flavors?: Record<string, { extraSpecs: object }>;
    aggregates?: Record<string, { metadata: object }>;
  };
}

const novaDefaults = [
  "ComputeFilter",
  "ComputeCapabilitiesFilter",
  "ImagePropertiesFilter",
  "ServerGroupAntiAffinityFilter",
  "ServerGroupAffinityFilter",
];

/** Each passes every host unless a request has a hint, NUMA properties or a PCI device, which the API always accepts. */
const forRequests = ["SameHostFilter", "DifferentHostFilter", "NUMATopologyFilter", "PciPassthroughFilter"];

/** Not a default, because it finds no host for a flavor with an extra spec that has no namespace and no aggregate. */
const byExtraSpecs = "AggregateInstanceExtraSpecsFilter";
const byProject = "AggregateMultiTenancyIsolation";

/** Keys of an aggregate's metadata, and the filters that read them: nova/scheduler/filters. */
const byMetadata: [key: RegExp, filter: string][] = [
  [/^filter_tenant_id/, byProject],
  [/^instance_type$/, "AggregateTypeAffinityFilter"],
  [/^max_instances_per_host$/, "AggregateNumInstancesFilter"],
  [/^max_io_ops_per_host$/, "AggregateIoOpsFilter"],
];

/** Filter -> what needs it. */
function neededFilters({ reservations, declared = {} }: Scheduling): Map<string, string> {
  const needed = new Map<string, string>();
  const metadataKeys = new Set<string>();
  for (const [name, { metadata }] of Object.entries(declared.aggregates ?? {}))
    for (const key of Object.keys(metadata)) {
      metadataKeys.add(key);
      const filter = byMetadata.find(([pattern]) => pattern.test(key))?.[1];
      if (filter) needed.set(filter, `the aggregate ${name}`);
    }
  const selectsAggregate = (key: string): boolean =>
    key.startsWith("aggregate_instance_extra_specs:") || (!key.includes(":") && metadataKeys.has(key));
  for (const [name, { extraSpecs }] of Object.entries(declared.flavors ?? {}))
    if (Object.keys(extraSpecs).some(selectsAggregate)) needed.set(byExtraSpecs, `the flavor ${name}`);
  // https://docs.openstack.org/blazar/latest/install/install-without-devstack.html
  if (reservations)
    for (const filter of [byProject, byExtraSpecs, "BlazarFilter"]) needed.set(filter, "Blazar");
  return needed;
}

/** The group [filter_scheduler]. `given` is the user's list, which replaces the one here. */
export function filterOptions(
  scheduling: Scheduling,
  given?: string | readonly string[],
): { enabled_filters: string[]; available_filters?: string[] } {
  const needed = neededFilters(scheduling);
  for (const [filter, user] of needed)
    if (Array.isArray(given) && !given.includes(filter))
      throw new UserError(`nova: [filter_scheduler] enabled_filters lacks ${filter}, which ${user} needs`, {
        remedy: "add it to the list in genestack:nova.config, or remove the option",
      });
  return {
    ...(scheduling.reservations && {
      available_filters: [
        "nova.scheduler.filters.all_filters",
        "blazarnova.scheduler.filters.blazar_filter.BlazarFilter",
      ],
    }),
    enabled_filters: [...novaDefaults, ...forRequests, ...needed.keys()],
  };
}
