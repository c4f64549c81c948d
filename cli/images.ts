import { type Command, stackHelp } from "./command";

const stack = `--stack NAME  ${stackHelp}`;
const json = "--json        for programs";
const insecure =
  "--insecure    speak plain HTTP to the registry, or do not check its certificate; on the loopback it may anyway";
const login = "Log in before: skopeo login HOST, or docker login HOST.";

/** Each part is loaded when it is called, for the sake of the others' start. */
export const images: Command = {
  summary: "the images that a cloud runs: builds, a registry of one's own, digests, contents",
  help: "usage: genestack images COMMAND ...",
  commands: {
    list: {
      summary: "list what a stack runs, where it comes from, and its recorded digest",
      help: `usage: genestack images list [--stack NAME] [--json]
  ${stack}
  ${json}`,
      run: async (args) => (await import("./images/list")).list(args),
    },
    build: {
      summary: "build the images of a stack, or find them in the cache",
      help: `usage: genestack images build [--stack NAME | --all] [--json]
  Builds on Debian 12, as root. A first build takes half an hour.
  ${stack}
  --all         all images that can be built, whatever a stack runs
  ${json}`,
      run: async (args) => (await import("./images/build")).build(args),
    },
    push: {
      summary: "build the images of a stack and push them to a registry of one's own",
      help: `usage: genestack images push REGISTRY [--stack NAME | --all] [--insecure]
  Pushes them under the names that genestack:imageRegistry: REGISTRY looks for. What is there already stays.
  ${login}
  REGISTRY      host[:port][/folder], such as registry.example.org/cloud
  ${stack}
  --all         all images that can be built, whatever a stack runs
  ${insecure}
example: genestack images push registry.example.org/cloud`,
      run: async (args) => (await import("./images/push")).push(args),
    },
    mirror: {
      summary: "copy the published images that are not built here to a registry of one's own",
      help: `usage: genestack images mirror REGISTRY [--stack NAME] [--insecure]
  Copies them unchanged, for all architectures, to where genestack:imageRegistry: REGISTRY looks for them.
  ${login}
  REGISTRY      host[:port][/folder], such as registry.example.org/cloud
  ${stack}
  ${insecure}`,
      run: async (args) => (await import("./images/mirror")).mirror(args),
    },
    update: {
      summary: "record the digests that the images of a stack have now",
      help: `usage: genestack images update [--stack NAME] [--insecure]
  Asks the registries, and writes releases/digests.json, from which the program takes them. Review it with git diff.
  ${stack}
  ${insecure}`,
      run: async (args) => (await import("./images/update")).update(args),
    },
    contents: {
      summary: "list the packages in an image that is built here, as SPDX",
      help: `usage: genestack images contents IMAGE
  Writes an SPDX 2.3 document to standard output: packages of Debian and Python, and modules of Go programs. Builds the
  image where it is not in the cache.
  IMAGE  its name and tag
example: genestack images contents openstack:2024.1 > openstack.spdx.json`,
      run: async (args) => (await import("./images/contents")).contents(args),
    },
  },
};
