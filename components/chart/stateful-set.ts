/** Names of the pods of a StatefulSet: `database-0` and on. */
export const podNames = (name: string, replicas: number): string[] =>
  Array.from({ length: replicas }, (_, number) => `${name}-${number}`);
