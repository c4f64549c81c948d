import { type Command, parse, printJson, stackHelp } from "./command";

/** Loaded when it is called, for the sake of the others' start. */
export const versions: Command = {
  summary: "say what runs, and whether it is what the stack declares",
  help: `usage: genestack versions [--stack NAME] [--packages] [--json]
  Compares the pods of the cloud that KUBECONFIG names with the releases and images of the stack. It reads pods, and nothing
  else.
  --stack NAME  ${stackHelp}
  --packages    look into a pod of each service and server for the version of its package; needs the right to run commands there
  --json        for programs
exit code: 0 where all runs as declared, otherwise 1`,
  run: async (args) => {
    const { settingsOf } = await import("./images/stack");
    const { chooseStack, stackOption } = await import("./stack");
    const { values } = parse(args, {
      ...stackOption,
      packages: { type: "boolean", default: false },
      json: { type: "boolean", default: false },
    });
    const { readPods } = await import("./versions/pods");
    const { componentsOf, reportOf } = await import("./versions/components");
    const { packageOf } = await import("./versions/packages");
    const settings = await settingsOf(await chooseStack(values.stack));
    const components = componentsOf(settings, await readPods(settings));
    const found = await Promise.all(
      components.map(async (component) => ({
        ...component,
        package: values.packages ? await packageOf(component) : undefined,
      })),
    );
    if (values.json) printJson(found);
    else console.log(reportOf(found));
    return found.some(({ drift }) => drift.length > 0) ? 1 : 0;
  },
};
