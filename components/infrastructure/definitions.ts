import type * as pulumi from "@pulumi/pulumi";
import { HelmChart, type Json, type Patch, type Values } from "../chart";
import { vendoredChart } from "./charts";
import { undescribed } from "./undescribed";

interface DefinitionsArgs {
  /** In charts/vendor. */
  chart: string;
  namespace: string;
  values?: Values;
  patches?: Patch[];
  /**
   * API group whose CRDs stay when the stack goes, with those of the groups below it: everybody's objects would go with
   * them. Default: none.
   */
  shared?: string;
}

/** Installs an operator's CRDs. */
export const createDefinitions = (
  name: string,
  { chart, namespace, values, patches, shared }: DefinitionsArgs,
  parent: pulumi.Resource,
): HelmChart =>
  new HelmChart(
    name,
    { chart: vendoredChart(chart), namespace, values, patches },
    {
      parent,
      transformations: [
        ({ type, props, opts }) =>
          type.endsWith(":CustomResourceDefinition")
            ? {
                props: { ...props, spec: undescribed(props.spec as Json) },
                opts: isWithin(props.spec.group as string, shared) ? { ...opts, retainOnDelete: true } : opts,
              }
            : undefined,
      ],
    },
  );

const isWithin = (group: string, shared: string | undefined) =>
  shared !== undefined && `.${group}`.endsWith(`.${shared}`);
