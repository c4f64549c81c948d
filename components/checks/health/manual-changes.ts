import { firstOf, isOurs, referenceTo } from "../../../lib/kube/objects";
import { defineCheck, warning } from "../../live/check";
import { manualChanges } from "../../live/manual-changes";

export const noManualChanges = defineCheck({
  id: "manual-changes",
  ensures: "No workload or CronJob was changed by hand",
  needs: ["workloads", "daemonSets", "cronJobs"],
  run: ({ workloads, daemonSets, cronJobs }) =>
    [...workloads, ...daemonSets, ...cronJobs].filter(isOurs).flatMap((object) => {
      const paths = manualChanges(object).map(({ path }) => path);
      if (paths.length === 0) return [];
      return warning(
        `${referenceTo(object)} was changed by hand: ${firstOf(paths)}`,
        "run `pulumi up --refresh`. To keep the change, put it into the stack file first",
      );
    }),
});
