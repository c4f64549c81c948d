import { z } from "zod";
import type { KubeObject } from "../../chart/object";
import { filesIn } from "../../service/lasting";

const cost = z.number().min(0);

/**
 * What is rated: name of a metric, such as `instance` -> cost of one for a period; or attribute of the resource, such as
 * flavor_name -> its value -> cost.
 */
export const prices = z.record(
  z.string().min(1),
  z.union([cost, z.record(z.string().min(1), z.record(z.string().min(1), cost))]),
);
export type Prices = z.output<typeof prices>;

export const pricesFile = "prices.json";

/** What has a price in an object's `pricesFile`, such as `volume.size` and `instance.flavor_name.m1.small`. */
export function pricedIn(object: KubeObject): string[] {
  const pathsOf = (priced: object): string[] =>
    Object.entries(priced).flatMap(([key, value]) =>
      typeof value === "object" ? pathsOf(value).map((path) => `${key}.${path}`) : [key],
    );
  return filesIn(object).flatMap(([file, text]) => (file === pricesFile ? pathsOf(JSON.parse(text)) : []));
}

/** Whether a price names a volume type by its ID, which scripts/rating_prices.py looks up in Cinder. */
export function namesVolumeTypeIds(given: Prices = {}): boolean {
  const price = given["volume.size"];
  const types = typeof price === "object" ? Object.keys(price.volume_type ?? {}) : [];
  return types.some((type) => /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/.test(type));
}

/** What Cloudkitty asks Gnocchi for, in steps of so many seconds. */
export const metricsFile = (period: number) => {
  const metric = (type: string, unit: string, metadata: string[], more: object = {}) => ({
    ...{ unit, groupby: ["id", "project_id"], metadata },
    extra_args: {
      ...{ resource_type: type, aggregation_method: "mean", re_aggregation_method: "mean" },
      force_granularity: period,
    },
    ...more,
  });
  return {
    metrics: {
      // Whether it ran, not how much it did.
      cpu: metric("instance", "instance", ["flavor_name", "flavor_id"], {
        ...{ alt_name: "instance", mutate: "NUMBOOL" },
      }),
      "volume.size": metric("volume", "GiB", ["volume_type"]),
      "image.size": metric("image", "MiB", ["disk_format"], { factor: "1/1048576" }),
      "ip.floating": metric("network", "ip", [], { mutate: "NUMBOOL" }),
    },
  };
};
