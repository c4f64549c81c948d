import type { FileFacts } from "./catalogue/model";
import type { PublishedBuilds } from "./publishers";
import facts from "./services.json";

/*
 * Facts about all services, for code that cannot import their definitions: the layers below components/openstack, and a service
 * that a program creates on its own. `make reference` writes services.json from the definitions.
 */

/** Port of each API inside the cluster. Egress rules follow from it and from what a service `calls`. */
export const { apiPorts } = facts;
export type ApiName = keyof typeof apiPorts;

export const heatResources = facts.heatResources as ApiName[];

/** Service type -> Skyline's name for the service. */
export const skylinePages: Record<string, string> = facts.skylinePages;

export const horizonPlugins: Record<string, string> = facts.horizonPlugins;

export const publishedBuilds = facts.publishedBuilds as unknown as Record<string, PublishedBuilds>;

export const optionFiles = facts.optionFiles as unknown as Record<string, FileFacts>;

/** Executable -> the terms that add up to its process count: numbers, and options that hold a number or list one item per process. */
export type Forks = Record<string, (number | [group: string, option: string])[]>;
export const forks = facts.forks as unknown as Forks;
