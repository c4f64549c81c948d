import { volumeKeySecret } from "../components/backup/target";
import { definitions } from "../components/openstack/definitions";
import type { ServiceDefinition } from "../components/service/definition";
import type { Spec } from "./footprints";
import type { Settings } from "./schema";

/** All services, in install order. The type makes the compiler check that the settings have what each one reads. */
export const services: readonly ServiceDefinition<Spec>[] = definitions;

export const installedServices = (settings: Pick<Settings, "services">): ServiceDefinition<Spec>[] =>
  services.filter(({ name }) => settings.services.includes(name));

/** Secrets with the keys that decrypt what the services' databases hold. The order is part of the Jobs' names. */
export function keySecrets(spec: Spec): string[] {
  const keys = (service: string) => services.find(({ name }) => name === service)?.backup?.keys ?? [];
  return [
    ...spec.settings.services.flatMap(keys),
    ...installedServices(spec.settings).flatMap(({ backup }) => backup?.optionalKeys?.(spec) ?? []),
  ];
}

/** The other Secrets that Jobs fill, which no backup has. */
export const disposableSecrets = (settings: Settings): string[] => [
  ...installedServices(settings).flatMap(({ backup }) => backup?.disposable ?? []),
  ...(settings.backup.target?.type === "s3" ? [] : [volumeKeySecret]),
];
