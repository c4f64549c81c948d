import { type Policies, withCheck } from "../../../releases/catalogue/policies";

/** By default, any role creates resources and metrics, and changes those that its project has created. */
export function policies(release: string): Policies {
  const creator = "role:member and rule:admin_or_creator";
  const privileged = release < "2025.1" ? "role:admin" : "rule:admin_or_service";
  return {
    ...withCheck("role:member or role:service", ["create metric", "create resource"]),
    ...withCheck(`${privileged} or (${creator})`, ["post measures", "update resource"]),
    ...withCheck(creator, ["delete metric", "delete resource", "delete resources"]),
  };
}
