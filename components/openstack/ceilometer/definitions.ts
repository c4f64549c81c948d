import { z } from "zod";

const name = z.string().min(1);
const names = z.array(name).min(1);
const sinks = z.array(z.strictObject({ name, publishers: names })).min(1);

/**
 * The files that say what is measured, and what becomes of it, each instead of the usual one:
 * https://docs.openstack.org/ceilometer/latest/admin/telemetry-data-pipelines.html
 */
export const definitions = z
  .strictObject({
    /** What the agents ask for by themselves; `interval` in seconds. */
    "polling.yaml": z.strictObject({
      sources: z
        .array(
          z.strictObject({
            name,
            interval: z.int().min(1),
            meters: names,
            resources: names.optional(),
            discovery: names.optional(),
          }),
        )
        .min(1),
    }),
    /** Where samples go. */
    "pipeline.yaml": z.strictObject({
      sources: z.array(z.strictObject({ name, meters: names, sinks: names })).min(1),
      sinks,
    }),
    /** Where events go. */
    "event_pipeline.yaml": z.strictObject({
      sources: z.array(z.strictObject({ name, events: names, sinks: names })).min(1),
      sinks,
    }),
    /** Which parts of a notification are an event's. */
    "event_definitions.yaml": z.array(z.looseObject({ event_type: z.union([name, names]) })).min(1),
    /** Types of resources in Gnocchi, their metrics and attributes. */
    "gnocchi_resources.yaml": z.looseObject({
      resources: z.array(z.looseObject({ resource_type: name })).min(1),
    }),
  })
  .partial();
export type Definitions = z.output<typeof definitions>;

/** How long Gnocchi keeps what is measured, and in which steps: made by scripts/ceilometer_resources.py. */
export const archivePolicy = {
  name: "openstack",
  aggregation_methods: ["mean", "rate:mean"],
  back_window: 0,
  definition: [
    { granularity: "5 minutes", timespan: "30 days" },
    { granularity: "1 hour", timespan: "365 days" },
  ],
};

/** Seconds of its steps. */
export const granularities = [300, 3600];

export const usualDefinitions = {
  "polling.yaml": {
    sources: [
      {
        name: "usual",
        interval: 300,
        meters: [
          ...["cpu", "memory.usage", "network.incoming.bytes", "network.outgoing.bytes"],
          ...["disk.device.read.bytes", "disk.device.read.requests"],
          ...["disk.device.write.bytes", "disk.device.write.requests"],
          ...["image.size", "ip.floating", "volume.size", "volume.snapshot.size", "volume.backup.size"],
        ],
      },
    ],
  },
  "pipeline.yaml": {
    sources: [{ name: "meters", meters: ["*"], sinks: ["gnocchi"] }],
    sinks: [{ name: "gnocchi", publishers: [`gnocchi://?archive_policy=${archivePolicy.name}`] }],
  },
  // They say when a resource has ended.
  "event_pipeline.yaml": {
    sources: [{ name: "events", events: ["*"], sinks: ["gnocchi"] }],
    sinks: [{ name: "gnocchi", publishers: ["gnocchi://"] }],
  },
} satisfies Definitions;
