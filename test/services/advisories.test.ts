import { test } from "node:test";
import { releaseOfJob } from "../../components/live/migrations";
import { checkAdvisories } from "../support/advisories";
import { kubectlJson, namespace } from "../support/cloud";

test("The requests that security advisories describe are refused", async (context) => {
  const keystone = await kubectlJson("get", "deployment/keystone-api", "-n", namespace);
  await checkAdvisories(context, releaseOfJob(keystone)!);
});
