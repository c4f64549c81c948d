import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { after, before } from "node:test";
import { buildImages } from "../../images";
import { cached, hashOf } from "../../lib/cache";
import { inPairs } from "../../lib/pairs";
import { run } from "../../lib/run";
import { eventually } from "./cloud";
import { inRoot, unpackImage } from "./image-root";

/* A plain MariaDB with the services' empty tables, as their own migrations create them. */

const port = 33306;

/** The releases of the backup's tables and of the current ones. */
export const [restoredRelease = "2026.1", liveRelease = restoredRelease] =
  process.env.SCHEMA_RELEASES?.split(" ") ?? [];

const migrations = {
  barbican: "barbican-db-manage --dburl $url upgrade",
  blazar: "blazar-db-manage $config upgrade head",
  cinder: "cinder-manage $config db sync",
  cloudkitty: "cloudkitty-dbsync $config upgrade; cloudkitty-storage-init $config",
  designate: "designate-manage $config database sync",
  freezer: "freezer-manage $config db sync",
  glance: "glance-manage $config db_sync",
  gnocchi: "gnocchi-upgrade $config --skip-storage --skip-incoming",
  ironic: "ironic-dbsync $config upgrade",
  keystone: "keystone-manage $config db_sync",
  magnum: "magnum-db-manage $config upgrade",
  masakari: "masakari-manage $config db sync",
  neutron: "neutron-db-manage $config upgrade heads",
  nova: "nova-manage $config db sync --local_cell",
  nova_api: "nova-manage $config api_db sync",
  octavia: "octavia-db-manage $config upgrade head",
  skyline: `mkdir -p /etc/skyline; printf 'default:\\n  database_url: %s\\n' $url >/etc/skyline/skyline.yaml
    alembic --config /var/lib/openstack/lib/python*/site-packages/skyline_apiserver/db/alembic/alembic.ini upgrade head`,
};

const configuration = (database: string, url: string) => `
[database]
connection = ${url}
[api_database]
connection = ${url}
[storage:sqlalchemy]
connection = ${url}
[taskflow]
connection = ${url}
[indexer]
url = ${url}
[storage]
version = 1
backend = sqlalchemy
driver = ${database === "freezer" ? "sqlalchemy" : "file"}
`;

let server: string;

const client = (program: string, args: string[], input?: string) =>
  run("chroot", [server, program, "--socket=/tmp/socket", "--user=root", ...args], { input, timeout: 300 });

/** Runs SQL as root. */
export const sql = (statement: string) => client("mariadb", ["--skip-column-names"], statement);

/** The name under which the server has a database of that release. */
export const schemaOf = (database: string, release: string) => `${database}_${release.replace(".", "_")}`;

/** The releases of the images in which the default table has these services, where those differ from 2024.1. */
function imageOf(database: string, release: string): string {
  if (database === "skyline") return `skyline:${release === "2024.1" ? "2024.2" : release}`;
  return `openstack:${release === "2024.1" && ["blazar", "freezer"].includes(database) ? "2025.1" : release}`;
}

/** Runs the migrations of a release, and returns a dump of their tables. */
async function migrate(release: string): Promise<string> {
  const roots = new Map<string, string>();
  const databases = Object.keys(migrations);
  for (const image of new Set(databases.map((database) => imageOf(database, release))))
    roots.set(image, await unpackImage(image));
  await inPairs(
    databases.map((database) => async () => {
      const [name, root] = [schemaOf(database, release), roots.get(imageOf(database, release))!];
      const url = `mysql+pymysql://root@127.0.0.1:${port}/${name}`;
      await sql(`CREATE DATABASE ${name}`);
      writeFileSync(join(root, `${name}.conf`), configuration(database, url));
      await run(...inRoot(root, `url=${url} config=--config-file=/${name}.conf; ${migrations[database]}`));
    }),
  );
  const names = databases.map((database) => schemaOf(database, release));
  return client("mariadb-dump", ["--no-data", "--add-drop-database", "--databases", ...names]);
}

async function load(release: string): Promise<void> {
  const references = Object.keys(migrations).map(
    (database) => `genestack.local/${imageOf(database, release)}`,
  );
  const images = (await buildImages(references)).map(({ archive }) => dirname(archive));
  const hash = hashOf({ texts: [...images, JSON.stringify(migrations)] });
  const folder = await cached(`schemas-${release}`, hash, `create the tables of ${release}`, async (draft) =>
    writeFileSync(join(draft, "schemas.sql"), await migrate(release)),
  );
  await sql(readFileSync(join(folder, "schemas.sql"), "utf8"));
}

/** Starts the server for the tests of a file. */
export function useSchemas(): void {
  let stop = async (): Promise<unknown> => undefined;
  before(async () => {
    server = await unpackImage("mariadb:11.8");
    const options = "--no-defaults --datadir=/tmp/data --user=mysql";
    // The shell stays: a process that changes its user is not killed with its parent.
    const script = `mariadb-install-db ${options} --auth-root-authentication-method=normal --skip-test-db
      mariadbd ${options} --socket=/tmp/socket --pid-file=/tmp/pid --bind-address=127.0.0.1 --port=${port} \\
        --debug-no-sync --innodb-flush-log-at-trx-commit=0 --collation-server=utf8mb4_general_ci \\
        --character-set-collations=utf8mb3=utf8mb3_general_ci,utf8mb4=utf8mb4_general_ci &
      wait`;
    const child = spawn(...inRoot(server, script), { stdio: "ignore" });
    const exited = once(child, "exit");
    stop = () => (child.kill("SIGKILL"), exited);
    await eventually("MariaDB answers", 120, () => sql("SELECT 1"));
    for (const release of new Set([restoredRelease, liveRelease])) await load(release);
  });
  after(() => stop());
}
