import { type Command, parse, printJson, stackHelp } from "./command";

/** Loaded when it is called, for the sake of the others' start. */
export const plan: Command = {
  summary: "say in a few lines what `pulumi up` would mean for a cloud and its users",
  help: `usage: genestack plan [--stack NAME] [--against COMMIT] [--policy-pack DIR] [--markdown | --json]
  Data that would go, databases that migrate, services that restart, options, images and sizes that change. Changes nothing.
  --stack NAME      ${stackHelp}
  --against COMMIT  compare with what another commit of this checkout deploys, for who may not read the state of the cloud;
                    default: with the cloud, as Pulumi's state has it
  --policy-pack DIR fail where a rule of this pack of Pulumi is broken; may be given several times
  --markdown        for the comment of a pull request, with the objects that change folded away
  --json            for programs`,
  run: async (args) => {
    const { chooseStack, shortName, stackFolder, stackOption } = await import("./stack");
    const { values } = parse(args, {
      ...stackOption,
      against: { type: "string" },
      "policy-pack": { type: "string", multiple: true, default: [] },
      markdown: { type: "boolean", default: false },
      json: { type: "boolean", default: false },
    });
    const { differenceFromCloud, differenceFromCommit } = await import("./plan/preview");
    const { consequencesOf } = await import("./plan/consequences");
    const { foldedObjects, textOf } = await import("./plan/text");
    const stack = await chooseStack(values.stack);
    const difference = await (values.against === undefined
      ? differenceFromCloud(stackFolder(), stack, values["policy-pack"])
      : differenceFromCommit(stackFolder(), shortName(stack), values.against, values["policy-pack"]));
    const found = consequencesOf(difference);
    if (values.json) printJson(found);
    else if (values.markdown) console.log(textOf(stack, found, true) + foldedObjects(difference.changes));
    else console.log(textOf(stack, found));
    return 0;
  },
};
