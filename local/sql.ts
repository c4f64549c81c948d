import { run, type RunOptions } from "../lib/run";

/** Runs SQL as root on a MariaDB node of the local cloud. */
export function rootSql(statement: string, options: RunOptions = {}, pod = "database-0"): Promise<string> {
  const client = 'MYSQL_PWD="$MARIADB_ROOT_PASSWORD" exec mariadb --user=root --skip-column-names';
  const exec = ["exec", "-i", "-n", "openstack", pod, "-c", "mariadb", "--", "sh", "-c", client];
  return run("kubectl", exec, { ...options, input: statement });
}
