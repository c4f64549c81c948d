import { type Configuration, mergeConfiguration } from "../../components/service/configuration";
import type { ServiceDescription } from "../../components/service/description";
import { sharedConfiguration, sharedEnvironment } from "../../components/service/shared-config";
import type { Surroundings } from "../../components/service/surroundings";
import type { EnvValues } from "../../components/service/values";
import type { Subject } from "./known";

/** Stands for what depends on the stack; such options are managed (managed.ts), and not compared. */
const place = "cloud.invalid";
const url = `http://${place}`;

/** What the component of a service sets by default. */
export async function ownConfiguration(subject: Subject): Promise<Configuration> {
  const description = await descriptionOf(subject);
  const shared = sharedConfiguration(description, surroundings);
  return mergeConfiguration(shared, description.config);
}

/** The variables that its pods get, which count more than its files. */
export async function ownEnvironment(subject: Subject): Promise<EnvValues[]> {
  return sharedEnvironment(await descriptionOf(subject), surroundings);
}

/**
 * Each service's file exports its description under the service's name, or a function that makes it. Loaded when it is asked
 * for: it needs Pulumi, which takes two seconds.
 */
async function descriptionOf({ known: { service }, release }: Subject): Promise<ServiceDescription> {
  const { [service]: description } = await import(`../../components/openstack/${service}`);
  return typeof description === "function"
    ? description({ ...surroundings, ...choices, release })
    : description;
}

/** What some services must be told beside their surroundings. */
const choices = {
  storage: { size: "1Gi", accessMode: "ReadWriteMany" },
  compute: { driver: "libvirt", image: "image" },
  neutron: { metadataSecret: "secret" },
  ovn: { northbound: `ssl:${place}:6641`, southbound: `ssl:${place}:6642` },
  datapath: "system",
  tunnel: "geneve",
  providerNetworks: {},
  backends: {},
  nameServers: [place],
  services: [],
};
const account = { host: place, port: 1, user: "user", secretName: "secret", passwordKey: "password" };
const surroundings: Surroundings = {
  namespace: "openstack",
  image: "image",
  release: "",
  region: "RegionOne",
  publicUrl: url,
  replicas: { min: 1, max: 1 },
  workers: 1,
  config: {},
  database: account,
  queue: { ...account, vhost: "vhost" },
  cache: { servers: [`${place}:11211`] },
  keystone: { internalUrl: url, publicUrl: url, adminSecret: "secret", accountSecret: "secret" },
};
