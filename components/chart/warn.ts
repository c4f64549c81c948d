import * as pulumi from "@pulumi/pulumi";

/**
 * Shows a warning about a resource as soon as that is registered. Pulumi sends all messages in their order, and one
 * about a resource waits for its URN: in a program that fails before, the error behind it would never be sent.
 */
export function warn(message: string, resource: pulumi.Resource): void {
  resource.urn.apply(() => void pulumi.log.warn(message, resource));
}
