import { type Configuration, mergeConfiguration } from "../../components/service/configuration";
import type { CloudView } from "../../components/service/rules/cloud-view";
import type { Broken } from "../../components/service/rules/rule";
import { rules } from "../../components/service/rules/rules";
import { viewConfiguration } from "../../components/service/rules/view-configuration";
import { groupKey } from "../../releases/catalogue/catalogue";
import { checkConfiguration, errorsOf } from "../../releases/catalogue/check";
import { policyFile } from "../../releases/catalogue/policies";
import type { Judgement } from "./judge";
import type { Subject } from "./known";
import { ownEnvironment } from "./own-config";

/** Stands for what the stack decides: messages tell it to people. */
const cloud: Omit<CloudView, "services"> = {
  region: "the value of genestack:region",
  database: { host: "the database", maxConnections: Number.POSITIVE_INFINITY },
  queue: { host: "the queue", port: 5672 },
  cache: { servers: ["the stack's memcached pods"] },
  keystone: { internalUrl: "the internal URL of Keystone", publicUrl: "the public URL of Keystone" },
};

/**
 * Leaves out what the preview would refuse once it is in a stack: options that this project's own settings make wrong, and
 * those that break a rule of components/service/rules, as far as one service's configuration tells.
 */
export async function leaveOutRefused(
  subject: Subject,
  judgements: Judgement[],
  own: Configuration,
): Promise<Judgement[]> {
  const name = subject.known.service;
  const { release } = subject;
  const config = configurationOf(judgements);
  const service = viewConfiguration(
    { name, release },
    mergeConfiguration(own, config),
    await ownEnvironment(subject),
  );
  const refused: Refused[] = [
    ...errorsOf(checkConfiguration({ service: name, release, config, defaults: own })),
    ...rules.flatMap((rule) => rule.broken({ ...cloud, services: [service] })),
  ];
  return judgements.map((judgement) => {
    const found = judgement.fate === "taken" && refused.find((one) => isAbout(one, judgement));
    if (!found) return judgement;
    const refusal: Judgement = { ...judgement, fate: "refused", note: found.message };
    delete refusal.value;
    return refusal;
  });
}

type Refused = Pick<Broken, "file" | "group" | "option" | "message">;

/** Of a group, all of its options are refused. */
const isAbout = (refused: Refused, { file, group, option }: Judgement) =>
  refused.file === file &&
  groupKey(refused.group ?? "") === groupKey(group) &&
  (refused.option ?? option) === option;

/** The options that are taken over, as a stack has them. */
export function configurationOf(judgements: Judgement[]): Configuration {
  const configuration: Configuration = {};
  for (const { fate, file, group, option, value } of judgements)
    if (fate === "taken" && file !== policyFile)
      ((configuration[file] ??= {})[group] ??= {})[option] = value as never;
  return configuration;
}
