/** A layer may import those before it. docs/develop/source.md explains each. */
const layers = {
  lib: "lib/",
  releases: "releases/",
  chart: "components/chart/",
  cluster: "components/cluster/",
  infrastructure: "components/infrastructure/",
  live: "components/live/",
  service: "components/service/",
  backup: "components/backup/",
  openstack: "components/openstack/",
  ceph: "components/ceph/",
  resources: "components/resources/",
  monitoring: "components/monitoring/",
  settings: "settings/",
  checks: "components/checks/",
  update: "components/update/",
  cloud: "(components/(install/|[^/]+$)|index\\.ts$|policy/)",
  images: "images/",
  cli: "cli/",
  local: "local/",
  test: "test/",
};
const paths = Object.values(layers).map((path) => `^${path}`);

const direction = Object.keys(layers)
  .slice(0, -1)
  .map((name, index) => ({
    name: `${name}-imports-a-later-layer`,
    from: { path: paths[index] },
    to: { path: paths.slice(index + 1) },
  }));

module.exports = {
  forbidden: [
    ...direction,
    {
      name: "infrastructure-knows-releases",
      from: { path: "^components/(chart|infrastructure)/" },
      to: { path: "^releases/" },
    },
    {
      name: "cycle-between-services",
      scope: "folder",
      from: { path: "^components/openstack/[^/]+$" },
      to: { circular: true },
    },
  ].map((rule) => ({ severity: "error", ...rule })),
  options: {
    includeOnly: paths,
    // Type-only imports count too.
    tsPreCompilationDeps: true,
  },
};
