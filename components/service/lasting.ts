import { groupKey } from "../../releases/catalogue/catalogue";
import { isIni, parseIni } from "../../releases/catalogue/ini";
import type { KubeObject } from "../chart/object";

/** What a setting leaves behind when it is changed back or removed. `genestack plan` says so before each change of it. */
export type LastingEffect = LastingOptions | LastingSetting;

interface LastingOptions {
  /** Group -> options, in any of the service's configuration files. */
  options: Record<string, readonly string[]>;
  /** What stays, and how to remove it where that is possible. */
  stays: string;
}

interface LastingSetting {
  /** Its key without the prefix `genestack:`. */
  setting: string;
  /** The parts of the setting that an object of the stack shows, such as the keys of a map. Empty for other objects. */
  partsIn: (object: KubeObject) => string[];
  stays: string;
}

/** The files of a ConfigMap, as name and text. Other objects have none. */
export const filesIn = ({ kind, data = {} }: KubeObject): [string, string][] =>
  kind === "ConfigMap" ? Object.entries<string>(data) : [];

/** The `partsIn` of a setting that has one file for each part. The pattern's first group is the part. */
export const partsByFile =
  (pattern: RegExp) =>
  (object: KubeObject): string[] =>
    filesIn(object).flatMap(([file]) => pattern.exec(file)?.[1] ?? []);

/** The values that an object gives an option. */
export const optionValuesIn = (object: KubeObject, group: string, option: string): string[] =>
  filesIn(object)
    .filter(([file]) => isIni(file))
    .flatMap(([, text]) => parseIni(text).groups)
    .flatMap(({ name, options }) => (groupKey(name) === groupKey(group) && options.get(option)) || []);

/** For every service. oslo.messaging passes these options as the arguments of a queue, which RabbitMQ never changes. */
export const queueArguments: LastingEffect = {
  options: {
    oslo_messaging_rabbit: [
      "amqp_auto_delete",
      "rabbit_quorum_delivery_limit",
      "rabbit_quorum_max_memory_bytes",
      "rabbit_quorum_max_memory_length",
      "rabbit_stream_fanout",
      "rabbit_transient_queues_ttl",
    ],
  },
  stays:
    "existing RabbitMQ queues and exchanges keep their arguments, and RabbitMQ refuses other ones until you delete them",
};
