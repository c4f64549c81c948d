import type { Kubectl } from "../../lib/kube/client";
import { python } from "./program";

const script = `
import os, sys, sqlalchemy
url = os.environ.get("OS_INDEXER__URL") or os.environ["OS_DATABASE__CONNECTION"]
with sqlalchemy.create_engine(url).connect() as connection:
    for row in connection.execute(sqlalchemy.text(sys.argv[1])):
        print(*row, sep="\\t")`;

/** Runs SQL in a pod of a service, such as `deployment/glance-api`, with that service's account. Returns the rows. */
export async function queryIn(
  kubectl: Kubectl,
  workload: string,
  container: string,
  sql: string,
): Promise<string[][]> {
  const output = await kubectl([
    "exec",
    workload,
    `--container=${container}`,
    "--",
    python,
    "-c",
    script,
    sql,
  ]);
  return (output.match(/.+/g) ?? []).map((line) => line.split("\t"));
}
