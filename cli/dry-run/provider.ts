import { createRequire } from "node:module";
import { promisify } from "node:util";
import { ResourceProviderClient } from "@pulumi/pulumi/proto/provider_grpc_pb";
import {
  CheckRequest,
  type CheckResponse,
  ConfigureRequest,
  InvokeRequest,
  type InvokeResponse,
} from "@pulumi/pulumi/proto/provider_pb";
import { Struct } from "google-protobuf/google/protobuf/struct_pb";
import type { Properties } from "./properties";

/** What a dry run asks of the Kubernetes provider. */
export interface Provider {
  invoke: (token: string, args: Struct | undefined) => Promise<InvokeResponse>;
  /** An object in the form that the state records: 0.5 cores become 500m, and `stringData` becomes `data`. */
  normalize: (urn: string, inputs: Properties) => Promise<Properties>;
}

/** A client accepts only the credentials of its own copy of the library. */
const { credentials } = createRequire(require.resolve("@pulumi/pulumi"))("@grpc/grpc-js");

/** @param port on which the plugin listens */
export async function connectProvider(port: string): Promise<Provider> {
  const options = { "grpc.max_receive_message_length": -1, "grpc.enable_http_proxy": 0 };
  const client = new ResourceProviderClient(
    `127.0.0.1:${port.trim()}`,
    credentials.createInsecure(),
    options,
  );
  const call = <Request, Response>(
    method: (request: Request, callback: (error: Error | null, response: Response) => void) => unknown,
    request: Request,
  ): Promise<Response> => promisify(method).call(client, request) as Promise<Response>;
  const configuration = new ConfigureRequest().setAcceptsecrets(true);
  configuration.getVariablesMap().set("kubernetes:config:enableServerSideApply", "true");
  await call(client.configure, configuration);
  return {
    invoke: (token, args) => call(client.invoke, new InvokeRequest().setTok(token).setArgs(args)),
    async normalize(urn, inputs) {
      const request = new CheckRequest().setUrn(urn).setNews(Struct.fromJavaScript(inputs));
      const response = await call<CheckRequest, CheckResponse>(client.check, request);
      return response.getInputs()!.toJavaScript();
    },
  };
}
