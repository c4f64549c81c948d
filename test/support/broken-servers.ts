/* Settings with which new pods do not start. An update gives up on them after 20 s. */

const metadata = { annotations: { "pulumi.com/timeoutSeconds": "20" } };
const patch = (kind: string, spec: object) => ({
  patches: [{ target: { kind }, patch: { metadata, spec } }],
});

export const brokenDatabase = { "genestack:database": patch("MariaDB", { args: ["--no-such-option"] }) };
export const brokenQueue = {
  "genestack:queue": patch("RabbitmqCluster", { rabbitmq: { advancedConfig: "not Erlang" } }),
};
