import { existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { installPackages, uvFile } from "../images/uv";
import { cached, hashOf } from "../lib/cache";
import { UserError } from "../lib/error";
import { requirements } from "../lib/paths";
import { run } from "../lib/run";
import { versions } from "../releases/versions";

/** Services whose plugin of the command is not python-<service>client, or that need none. */
const plugins: Record<string, string[]> = {
  gnocchi: ["gnocchiclient"],
  placement: ["osc-placement"],
  ceilometer: [],
  glance: [],
  horizon: [],
  neutron: [],
  skyline: [],
};

const packages = [
  "python-openstackclient",
  "setuptools",
  ...Object.keys(versions).flatMap((service) => plugins[service] ?? `python-${service}client`),
];

/** Folder with the `openstack` command, in a virtual environment on this machine, at the versions of the image. */
export async function hostClient(): Promise<string> {
  const lock = join(requirements, "2024.1.txt");
  const folder = await cached(
    "openstack-client",
    hashOf({ texts: packages, paths: [lock, __filename, uvFile] }),
    "install the OpenStack client",
    async (draft) => {
      const venv = join(draft, "venv");
      await installPackages(venv, ["--constraints", lock, ...packages]);
      await silencePkgResources(venv);
    },
  );
  const bin = join(folder, "venv", "bin");
  if (!existsSync(join(bin, "openstack")))
    throw new UserError("the OpenStack client is missing", { remedy: "make distclean" });
  return bin;
}

/**
 * Client plugins import pkg_resources, which prints a deprecation warning. Python runs a .pth file at startup, so the
 * filter applies to this virtual environment only; PYTHONWARNINGS would affect every program in the user's shell.
 */
async function silencePkgResources(venv: string): Promise<void> {
  const where = "import sysconfig; print(sysconfig.get_path('purelib'))";
  const sitePackages = (await run(join(venv, "bin", "python"), ["-c", where])).trim();
  const filter = "import warnings; warnings.filterwarnings('ignore', 'pkg_resources is deprecated')\n";
  writeFileSync(join(sitePackages, "silence-pkg-resources.pth"), filter);
}
