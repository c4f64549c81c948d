import { type Policies, withCheck } from "../../../releases/catalogue/policies";

/** By default, whoever may read a secret or container through its ACL may also add and remove its consumers. */
function consumerPolicies(kind: "secret" | "container"): Policies {
  const projectMember = `rule:${kind}_project_member and (rule:${kind}_owner or rule:${kind}_is_not_private)`;
  return withCheck(
    `rule:${kind}_project_admin or (${projectMember}) or (role:member and rule:${kind}_acl_read)`,
    [`${kind}_consumers:post`, `${kind}_consumers:delete`],
  );
}

export const policies: Policies = { ...consumerPolicies("secret"), ...consumerPolicies("container") };
