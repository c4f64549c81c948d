import { messageOf } from "../../lib/error";
import { kubectl } from "../../lib/kube/client";
import { services } from "../../settings/services";
import type { Component } from "./components";

/** A command in a container, and where its output has the version. */
interface Query {
  command: string[];
  version: RegExp;
}

/** The package with a service's code, as its .dist-info folder spells it. */
function distributionOf(service: string): string {
  const { packages = {} } = services.find(({ name }) => name === service)?.upstream ?? {};
  return (Object.keys(packages)[0] ?? service).replaceAll("-", "_");
}

/** By the name of the image, whose tag may name a series only. That of an operator is its whole version. */
const servers: Record<string, string[]> = {
  bind: ["named", "-v"],
  bind9: ["named", "-v"],
  haproxy: ["haproxy", "-v"],
  libvirt: ["libvirtd", "--version"],
  mariadb: ["mariadbd", "--version"],
  memcached: ["memcached", "-V"],
  openvswitch: ["ovs-vsctl", "--version"],
  ovn: ["ovn-nbctl", "--version"],
  rabbitmq: ["rabbitmqctl", "version"],
  valkey: ["valkey-server", "--version"],
};

function queryOf({ name, release }: Component): Query | undefined {
  if (release === undefined) return servers[name] && { command: servers[name], version: /(\d+\.\d+\.\d+)/ };
  // Python would take a second in each pod.
  const list = `ls -d /var/lib/openstack/lib/python3*/site-packages/${distributionOf(name)}-*.dist-info`;
  return { command: ["sh", "-c", list], version: /-([0-9][^-/]*)\.dist-info$/m };
}

/** The version of a service's or server's package in one of its pods, or why that is not known. */
export async function packageOf(component: Component): Promise<string | undefined> {
  const query = queryOf(component);
  if (!query) return undefined;
  const container = component.containers.find(({ ready }) => ready);
  if (!container) return "no pod is ready";
  const exec = [
    "exec",
    `--namespace=${container.namespace}`,
    container.pod,
    `--container=${container.container}`,
  ];
  try {
    return (
      query.version.exec(await kubectl([...exec, "--", ...query.command], { timeout: 30 }))?.[1] ??
      "no response"
    );
  } catch (error) {
    if (/forbidden/i.test(messageOf(error))) return "exec is forbidden";
    return /no such file|executable file not found/i.test(messageOf(error))
      ? "not in the image"
      : "no response";
  }
}
