import { UserError } from "../../../lib/error";
import type { Groups, OptionValue } from "../../service/configuration";
import type { ImageStores } from "./stores";

/*
 * Some drivers of glance_store write their credentials into each image's location (s3://ACCESS:SECRET@host/bucket/id).
 * Glance shows locations unchanged to everyone who can see the image, and cannot limit that to some of the stores.
 */

/** The options that put locations into an image's details. */
const locationOptions = ["show_image_direct_url", "show_multiple_locations"];

/** Name and driver of each store. Users can replace the list in `enabled_backends`. */
function driversOf(stores: ImageStores, options: Groups): [name: string, driver: string][] {
  const declared = Object.entries(stores).map(([name, { type }]): [string, string] => [name, type]);
  const backends = options.DEFAULT?.enabled_backends ?? {};
  const configured =
    typeof backends === "object" && !Array.isArray(backends)
      ? Object.entries(backends)
      : [backends]
          .flat()
          .join(",")
          .split(",")
          .map((pair) => pair.split(":"));
  return [
    ...declared,
    ...configured.map(([name, driver]): [string, string] => [String(name).trim(), String(driver).trim()]),
  ];
}

/** The first store whose locations contain credentials. */
function storeWithCredentials(stores: ImageStores, options: Groups): string | undefined {
  // With swift_store_config_file, which `type: swift` always sets, a location only refers to a section of that file.
  const hasSwiftFile = (name: string): boolean =>
    stores[name]?.type === "swift" || options[name]?.swift_store_config_file !== undefined;
  const found = driversOf(stores, options).find(
    ([name, driver]) => driver === "s3" || driver === "vmware" || (driver === "swift" && !hasSwiftFile(name)),
  );
  return found?.[0];
}

/** Whether to show `direct_url`: it is useful with Ceph, and safe only if no location contains credentials. */
export const showsDirectUrl = (stores: ImageStores, options: Groups): boolean =>
  Object.values(stores).some(({ type }) => type === "rbd") &&
  storeWithCredentials(stores, options) === undefined;

/** With `show_multiple_locations`, users could otherwise point their image at the data of another (OSSN-0090). */
export const servicesSetLocations = {
  set_image_location: "rule:context_is_admin or (service_roles:service and project_id:%(project_id)s)",
  // The location API of 2024.2 and later, which Nova calls as its service user.
  add_image_location: "role:service or rule:set_image_location",
};

/** As oslo.config reads a boolean. */
const isTrue = (value: OptionValue | undefined): boolean =>
  typeof value !== "object" && /^["']?(true|1|on|yes)["']?$/i.test(String(value).trim());

/** Whether every check in a policy rule requires an administrator or a service, or denies. */
const admitsNoUser = (rule: string): boolean =>
  rule
    .replace(/[()]/g, " ")
    .trim()
    .split(/\s+(?:or|and)\s+/i)
    .every((check) =>
      /^(!|(service_)?roles?:(service|admin)|rule:(service_api|context_is_admin))$/.test(check),
    );

/** Refuses options and policies that would show a store's credentials to users. */
export function checkLocationsHidden(
  stores: ImageStores,
  options: Groups,
  policies: Record<string, string> = {},
): void {
  const name = storeWithCredentials(stores, options);
  if (name === undefined) return;
  const why = `the location of an image in the store "${name}" contains that store's credentials`;
  const shown = locationOptions.filter((option) => isTrue(options.DEFAULT?.[option]));
  if (shown.length > 0)
    throw new UserError(`genestack:glance: ${shown.join(" and ")} would show credentials to users`, {
      why,
      remedy: `remove ${shown.join(" and ")} from glance-api.conf [DEFAULT]; if users could already see locations, rotate the store's keys`,
    });
  // GET /v2/images/ID/locations ignores both options.
  const rule = policies.fetch_image_location;
  if (rule !== undefined && !admitsNoUser(rule))
    throw new UserError("genestack:glance.policies.fetch_image_location could show credentials to users", {
      why,
      remedy: "remove the policy, or limit it to role:service and role:admin",
    });
}
