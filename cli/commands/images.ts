import type { CliCommand } from "./base";

const registryArgument = ["<registry>", "host[:port][/path], such as registry.example.org/cloud"] as const;
const allOption = ["--all", "Include every image that this project can build, not only the stack's"] as const;
const insecureOption = [
  "--insecure",
  "Allow plain HTTP and unverified certificates, as is always done on the loopback interface",
] as const;
const login = "Log in first with `skopeo login HOST` or `docker login HOST`.";

export function addImageCommands(program: CliCommand): void {
  const images = program.command("images").explain("List, build, push and pin container images");

  images
    .command("list")
    .explain("List a stack's images with their sources and digests")
    .stackOption()
    .jsonOption()
    .runs(async () => (await import("../images/list")).list);

  images
    .command("build")
    .explain(
      "Build a stack's images",
      "Needs root on Debian 12. A first build takes half an hour; results are cached.",
    )
    .stackOption()
    .option(...allOption)
    .jsonOption()
    .runs(async () => (await import("../images/build")).build);

  images
    .command("push")
    .explain(
      "Build a stack's images and push them to your registry",
      "Uses the names that genestack:imageRegistry expects, and skips images that are up to date.",
      "If the stack has this registry, also pins the images to their digests in releases/digests.json.",
      login,
    )
    .argument(...registryArgument)
    .stackOption()
    .option(...allOption)
    .option(...insecureOption)
    .jsonOption()
    .runs(async () => (await import("../images/push")).push);

  images
    .command("mirror")
    .explain(
      "Copy published images to your registry",
      "Copies those that this project does not build, unchanged and for all architectures.",
      login,
    )
    .argument(...registryArgument)
    .stackOption()
    .option(...insecureOption)
    .jsonOption()
    .runs(async () => (await import("../images/mirror")).mirror);

  images
    .command("update")
    .explain(
      "Pin a stack's images to their current digests",
      "Writes releases/digests.json; review it with `git diff`.",
    )
    .stackOption()
    .option(...insecureOption)
    .jsonOption()
    .runs(async () => (await import("../images/update")).update);

  images
    .command("contents")
    .explain(
      "Print the SBOM of an image that this project builds",
      "Prints SPDX 2.3 JSON with its Debian packages, Python packages and Go modules. Builds the image if it is not cached.",
    )
    .argument("<image>", "Name and tag, such as openstack:2026.1")
    .stackOption("ignore")
    .runs(async () => (await import("../images/contents")).contents);
}
