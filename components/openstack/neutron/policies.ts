import type { Policies } from "../../../releases/catalogue/policies";

export const policies = (release: string): Policies => ({
  // It decides operations that have no rule, such as writes to address groups. By default it admits any role in the project.
  default: "rule:context_is_admin or (role:member and rule:owner)",
  // From 2026.2, any role creates ports on a shared network.
  ...(release >= "2026.2" && {
    create_port:
      "rule:admin_only or rule:service_api or (role:member and (rule:network_owner or rule:shared))",
  }),
});
