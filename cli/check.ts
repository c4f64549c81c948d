import { type Command, parse, stackHelp } from "./command";

/** Loaded when it is called, for the sake of the others' start. */
export const check: Command = {
  summary: "say what the current cluster lacks for a stack",
  help: `usage: genestack check [--stack NAME]
  Asks the cluster that KUBECONFIG names, and the registries of images; changes nothing. \`pulumi up\` asks the same, and
  refuses to begin where it would fail.
  --stack NAME  ${stackHelp}
exit code: 0 where nothing is missing, otherwise 1`,
  run: async (args) => {
    const { settingsOf } = await import("./images/stack");
    const { chooseStack, stackOption } = await import("./stack");
    const { values } = parse(args, stackOption);
    const { findingsOn, readCluster, textOf } = await import("../components/preflight");
    const { footprintOf } = await import("../settings/footprints");
    const stack = await chooseStack(values.stack);
    const settings = await settingsOf(stack);
    const chosen = { settings, footprint: footprintOf(settings) };
    const findings = await findingsOn(await readCluster(settings), chosen);
    const { length } = findings;
    console.log(
      length === 0
        ? `The cluster has what the stack ${stack} needs.`
        : `For the stack ${stack} the cluster lacks ${length === 1 ? "one thing" : `${length} things`}:${textOf(findings)}`,
    );
    return length === 0 ? 0 : 1;
  },
};
