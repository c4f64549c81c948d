import * as pulumi from "@pulumi/pulumi";

/**
 * Waits for the caller's `dependsOn`, which may create what the preflight looks for, such as a StorageClass.
 *
 * @returns whether they exist now; a preview may only have planned them
 */
export async function awaitDependencies(
  name: string,
  { dependsOn, parent }: pulumi.ComponentResourceOptions,
): Promise<boolean> {
  if (dependsOn === undefined) return true;
  // Pulumi gives a resource its URN once its dependencies, and their children, are done.
  const { urn } = new pulumi.ComponentResource(
    "genestack:index:Dependencies",
    name,
    {},
    { dependsOn, parent },
  );
  await new Promise((resolve) => urn.apply(resolve));
  return !pulumi.runtime.isDryRun();
}
