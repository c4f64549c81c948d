import { type Command, parse, printJson } from "./command";

/** Loaded when it is called, for the sake of the others' start. */
export const versions: Command = {
  summary: "say what runs, and whether it is what the stack declares",
  help: `usage: genestack versions [--stack NAME] [--packages] [--json]
  Compares the pods of the cloud that KUBECONFIG names with the releases and images of the stack. It reads pods, and nothing
  else.
  --stack NAME  that of Pulumi.NAME.yaml; default: base
  --packages    look into a pod of each service for the version of its package, for which one must be allowed to run commands there
  --json        for programs
exit code: 0 where all runs as declared, otherwise 1`,
  run: async (args) => {
    const { settingsOf, stackOption } = await import("./images/stack");
    const { values } = parse(args, {
      ...stackOption,
      packages: { type: "boolean", default: false },
      json: { type: "boolean", default: false },
    });
    const { readPods } = await import("./versions/pods");
    const { componentsOf, reportOf } = await import("./versions/components");
    const { packagesIn } = await import("./versions/packages");
    const settings = await settingsOf(values.stack);
    const components = componentsOf(settings, await readPods(settings));
    const packages = values.packages ? await packagesIn(components) : undefined;
    const found = components.map((component) => ({
      ...component,
      ...(packages ? { package: packages[component.name] } : {}),
    }));
    if (values.json) printJson(found);
    else console.log(reportOf(found));
    return found.some(({ drift }) => drift.length > 0) ? 1 : 0;
  },
};
