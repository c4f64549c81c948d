import { z } from "zod";
import { type BackendFacts, groupsIn } from "../../service/backend-facts";
import { environmentName, type Groups } from "../../service/configuration";
import type { Claim } from "../../service/description";
import { type Access, ceph, cephPool, s3, s3Bucket } from "../../service/storage";

/** What holds measures. */
export const measureStore = z.discriminatedUnion("type", [
  /** The service's own volume, see `storage`. */
  z.strictObject({ type: z.literal("file") }),
  /** Buckets whose names begin with `bucket`, which it makes itself. */
  s3Bucket.extend({ type: z.literal("s3") }),
  cephPool.extend({ type: z.literal("ceph") }),
]);
export type MeasureStore = z.output<typeof measureStore>;

const home = "/var/lib/gnocchi";

/** The options of a store, and what pods need to use it. */
export function storeOf(store: MeasureStore, volume: Claim): { options: Groups[string]; access: Access } {
  switch (store.type) {
    case "file":
      return {
        options: { driver: "file", file_basepath: home },
        access: {
          claims: { measures: volume },
          volumes: { measures: { path: home, claim: "measures" } },
        },
      };
    case "s3":
      return {
        options: { driver: "s3", s3_endpoint_url: store.endpoint, s3_bucket_prefix: store.bucket },
        access: s3(store, {
          accessKey: environmentName("storage", "s3_access_key_id"),
          secretKey: environmentName("storage", "s3_secret_access_key"),
        }),
      };
    case "ceph": {
      const { file, access } = ceph("gnocchi", "measures", store);
      return {
        options: { driver: "ceph", ceph_pool: store.pool, ceph_username: store.user, ceph_conffile: file },
        access,
      };
    }
  }
}

const locationOptions = ["driver", "file_basepath", "s3_bucket_prefix", "ceph_pool"];

/** Metrics do not record their store. In another one they are empty, and CloudKitty rates them as unused. */
export const storeFacts: BackendFacts = {
  noun: "store of",
  setting: "store",
  resources: "metrics",
  enabled: (files) => [{ name: "measures", options: groupsIn(files["gnocchi.conf"])("storage") }],
  succeeds: (current, next) => locationOptions.every((name) => current.options[name] === next.options[name]),
  usage: "SELECT 'measures', COUNT(*) FROM metric WHERE status = 'active' GROUP BY 1",
};
