import type { Kubectl } from "../../lib/kube/client";
import type { RunOptions } from "../../lib/run";

/** Runs SQL as root on a MariaDB node, by default on a ready one. */
export function rootSql(
  kubectl: Kubectl,
  statement: string,
  options: RunOptions = {},
  pod = "statefulset/database",
): Promise<string> {
  const client = 'MYSQL_PWD="$MARIADB_ROOT_PASSWORD" exec mariadb --user=root --skip-column-names';
  return kubectl(["exec", "--stdin", pod, "--container=mariadb", "--", "sh", "-c", client], {
    ...options,
    input: statement,
  });
}
