export { Cache, type CacheArgs } from "./cache";
export { CertManager, type CertManagerArgs, certManagerVersion } from "./cert-manager";
export { refuseImpossibleChanges } from "./change-guard";
export { guardDatabasePasswords } from "./password-guard";
export { Database, type DatabaseArgs } from "./database";
export { DatabaseAccount } from "./database-account";
export {
  clientPolicy,
  EnvoyGateway,
  type EnvoyGatewayArgs,
  envoyGatewayVersion,
  servicePolicy,
} from "./envoy-gateway";
export {
  type CertificateSource,
  Gateway,
  type GatewayArgs,
  type GatewayReference,
  type IssuedCertificate,
} from "./gateway";
export { InternalAuthority, type InternalAuthorityArgs } from "./internal-authority";
export { type Acme, type Authority, Issuer, type IssuerArgs } from "./issuer";
export { MariadbOperator, type MariadbOperatorArgs, mariadbOperatorVersion } from "./mariadb-operator";
export { Queue, type QueueArgs } from "./queue";
export { QueueAccount } from "./queue-account";
export {
  messagingTopologyOperatorVersion,
  rabbitmqClusterOperatorVersion,
  RabbitmqOperators,
  type RabbitmqOperatorsArgs,
} from "./rabbitmq-operators";
export type { Resources, Storage } from "./resources";
