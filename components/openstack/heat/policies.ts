import { type Policies, withCheck } from "../../../releases/catalogue/policies";

const cfnRules = (check: string, actions: string[]): Policies =>
  withCheck(
    check,
    actions.map((action) => `cloudformation:${action}`),
  );

/**
 * Heat's defaults without `project_id:%(project_id)s`, which nobody passes: the CloudFormation API enforces with an empty
 * target (heat/api/cfn/v1/stacks.py). The engine limits each request to the stacks of the token's project.
 */
const cfnPolicies = {
  ...cfnRules("role:member", ["CreateStack", "UpdateStack", "CancelUpdateStack", "DeleteStack"]),
  ...cfnRules("role:reader", [
    "ListStacks",
    "DescribeStacks",
    "DescribeStackEvents",
    "DescribeStackResources",
    "ListStackResources",
    "GetTemplate",
    "ValidateTemplate",
    "EstimateTemplateCost",
  ]),
  // Instances poll it for software deployments.
  ...cfnRules("role:reader or role:heat_stack_user", ["DescribeStackResource"]),
};

export const policies: Policies = {
  ...cfnPolicies,
  // By default a reader may do both. A check changes a stack's status, and a signal can scale it.
  "actions:check": "role:member and project_id:%(project_id)s",
  "resource:signal": "(role:member or role:heat_stack_user) and project_id:%(project_id)s",
};
