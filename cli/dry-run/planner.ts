import { isDeepStrictEqual } from "node:util";
import type { ResourceHook } from "@pulumi/pulumi";
import type { RegisterResourceRequest } from "@pulumi/pulumi/proto/resource_pb";
import { deserializeProperty } from "@pulumi/pulumi/runtime";
import { merge } from "../../settings/overlay";
import { type Properties, withoutSecrets, withRecorded } from "./properties";
import type { Provider } from "./provider";
import type { State, Step } from "./steps";

/** A resource in the stack's state. */
export interface Recorded {
  urn: string;
  type: string;
  id?: string;
  inputs?: Properties;
  outputs?: Properties;
  retainOnDelete?: boolean;
  /** Replaced, and still to be deleted. */
  delete?: boolean;
  /** It did not become ready. */
  initErrors?: string[];
  pendingReplacement?: boolean;
  taint?: boolean;
}

/** Their inputs are not compared: providers add defaults to them, and the cloud never changes them. */
const constantTypes = ["pulumi:providers:kubernetes", "random:index/randomPassword:RandomPassword"];

/** Decides the step of each resource, as the engine does in a preview. */
export class Planner {
  /** By name. */
  readonly hooks = new Map<string, ResourceHook>();
  private readonly planned: Step[] = [];
  /** By URN. */
  readonly current: Promise<Map<string, Recorded>>;

  constructor(
    private readonly state: Promise<Recorded[]>,
    private readonly provider: Provider,
  ) {
    this.current = state.then(
      (all) => new Map(all.filter((one) => !one.delete).map((one) => [one.urn, one])),
    );
  }

  /** Returns what the program gets to see of the resource. Throws what a hook refuses. */
  async plan(urn: string, request: RegisterResourceRequest): Promise<{ id?: string; outputs: Properties }> {
    const [type, recorded] = [request.getType(), (await this.current).get(urn)];
    const given: Properties = request.getObject()?.toJavaScript() ?? {};
    const isConstant = constantTypes.includes(type);
    const inputs = isConstant
      ? (recorded?.inputs ?? given)
      : await this.inputsOf(urn, request, given, recorded);
    const op = recorded ? opOf(recorded, inputs) : "create";
    await this.runHooks(op, request, { urn, oldInputs: recorded?.inputs, newInputs: inputs });
    const newState = shown({ type, inputs, retainOnDelete: request.getRetainondelete() || undefined });
    this.planned.push({ op, urn, oldState: recorded && shown(recorded), newState });
    if (!request.getCustom()) return { outputs: {} };
    const outputs = op === "same" && !isConstant ? recorded?.outputs : merge(recorded?.outputs, given);
    return { id: recorded?.id, outputs: outputs as Properties };
  }

  /** All steps, once the program has ended. */
  async steps(): Promise<Step[]> {
    const declared = new Set(this.planned.map(({ urn }) => urn));
    const isDefaultProvider = ({ urn }: Recorded): boolean => /::pulumi:providers:\w+::default/.test(urn);
    const deleted = (await this.state).filter(
      (one) => one.delete ?? !(declared.has(one.urn) || isDefaultProvider(one)),
    );
    return [...this.planned, ...deleted.map((one) => ({ op: "delete", urn: one.urn, oldState: shown(one) }))];
  }

  private async inputsOf(
    urn: string,
    request: RegisterResourceRequest,
    given: Properties,
    recorded: Recorded | undefined,
  ): Promise<Properties> {
    const ignored = recorded ? request.getIgnorechangesList() : [];
    const inputs = ignored.reduce((all, path) => withRecorded(all, recorded!.inputs, path.split(".")), given);
    const isNormal = !request.getCustom() || isDeepStrictEqual(inputs, recorded?.inputs);
    return isNormal ? inputs : this.provider.normalize(urn, inputs);
  }

  private async runHooks(
    op: string,
    request: RegisterResourceRequest,
    { urn, oldInputs, newInputs }: { urn: string; oldInputs?: Properties; newInputs: Properties },
  ): Promise<void> {
    const bound = request.getHooks();
    const names = { create: bound?.getBeforeCreateList(), update: bound?.getBeforeUpdateList() }[op] ?? [];
    for (const { opts, callback } of names.map((name) => this.hooks.get(name)!))
      if (opts?.onDryRun)
        await callback({
          urn,
          id: "",
          name: request.getName(),
          type: request.getType(),
          oldInputs: oldInputs && deserializeProperty(oldInputs),
          newInputs: deserializeProperty(newInputs),
        });
  }
}

function opOf(recorded: Recorded, inputs: Properties): string {
  if (recorded.pendingReplacement || recorded.taint) return "replace";
  return recorded.initErrors?.length || !isDeepStrictEqual(inputs, recorded.inputs ?? {}) ? "update" : "same";
}

const shown = ({ type, inputs = {}, retainOnDelete }: Omit<Recorded, "urn">): State => ({
  type,
  inputs: withoutSecrets(inputs) as object,
  retainOnDelete,
});

/** Why only the engine can plan this resource; undefined if a Planner can. */
export function obstacleIn(request: RegisterResourceRequest): string | undefined {
  const type = request.getType();
  const isObject = /^kubernetes:(?!helm\.sh)/.test(type);
  if (request.getRemote() || (request.getCustom() && !isObject && !constantTypes.includes(type)))
    return `the program declares a ${type}`;
  const hasOption =
    request.getAliasesList().length > 0 ||
    request.getImportid() !== "" ||
    request.hasReplacementTrigger() ||
    request.getIgnorechangesList().some((path) => !/^[\w.]+$/.test(path));
  return hasOption
    ? `${request.getName()} has an alias, an import, a trigger or a complex path to ignore`
    : undefined;
}
