import { getOrganization, getProject, getStack } from "@pulumi/pulumi";
import { InvokeResponse } from "@pulumi/pulumi/proto/provider_pb";
import {
  type RegisterResourceRequest,
  RegisterResourceResponse,
  type ResourceInvokeRequest,
  type SupportsFeatureRequest,
  SupportsFeatureResponse,
} from "@pulumi/pulumi/proto/resource_pb";
import { rootPulumiStackTypeName } from "@pulumi/pulumi/runtime";
import { Struct } from "google-protobuf/google/protobuf/struct_pb";
import { obstacleIn, type Planner } from "./planner";
import type { Provider } from "./provider";

type Callback<Response> = (error: unknown, response?: Response) => void;

const features = ["secrets", "aliasSpecs", "deletedWith", "resourceHooks"];

/**
 * The part of Pulumi's resource monitor that the cloud uses. The SDK throws a TypeError for the rest.
 *
 * @param fail takes an error. The request then gets no answer, so the program ends there.
 */
export function createMonitor(planner: Planner, provider: Provider, fail: (error: unknown) => void): object {
  const invoke = async (request: ResourceInvokeRequest): Promise<InvokeResponse> => {
    const [token, args] = [request.getTok(), request.getArgs()];
    if (token === "kubernetes:helm:template") return provider.invoke(token, args);
    const ownName = [getOrganization(), getProject(), getStack()].join("/");
    if (token !== "pulumi:pulumi:readStackResourceOutputs" || args?.toJavaScript().stackName !== ownName) {
      fail(new Error(`the program calls ${token}`));
      return new Promise(() => undefined);
    }
    const outputs = [...(await planner.current).values()].map(({ urn, type, outputs = {} }) => [
      urn,
      { type, outputs },
    ]);
    return new InvokeResponse().setReturn(Struct.fromJavaScript({ outputs: Object.fromEntries(outputs) }));
  };
  const register = async (request: RegisterResourceRequest): Promise<RegisterResourceResponse> => {
    const obstacle = obstacleIn(request);
    if (obstacle) throw new Error(obstacle);
    const urn = urnOf(request);
    const { id = "", outputs } = await planner.plan(urn, request);
    return new RegisterResourceResponse()
      .setUrn(urn)
      .setId(id)
      .setObject(Struct.fromJavaScript(outputs ?? {}));
  };
  return {
    invoke: (request: ResourceInvokeRequest, callback: Callback<InvokeResponse>) =>
      invoke(request).then((response) => callback(null, response), callback),
    registerResource: (request: RegisterResourceRequest, callback: Callback<RegisterResourceResponse>) =>
      register(request).then((response) => callback(null, response), fail),
    supportsFeature: (request: SupportsFeatureRequest, callback: Callback<SupportsFeatureResponse>) =>
      callback(null, new SupportsFeatureResponse().setHassupport(features.includes(request.getId()))),
    registerResourceOutputs: (_request: unknown, callback: Callback<object>) => callback(null, {}),
  };
}

function urnOf(request: RegisterResourceRequest): string {
  const [, , parentType = rootPulumiStackTypeName] = request.getParent().split("::");
  const types = [...(parentType === rootPulumiStackTypeName ? [] : [parentType]), request.getType()];
  return [`urn:pulumi:${getStack()}`, getProject(), types.join("$"), request.getName()].join("::");
}
