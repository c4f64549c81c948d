import { readFileSync, readdirSync } from "node:fs";
import { attempt, run } from "../../lib/run";
import { network } from "../../local/node/node";
import { project } from "./preview";

/** What a cluster leaves in the kernel: processes, mounts, devices, interfaces, routes, rules, ipsets, network namespaces, cgroups. */
export async function leftovers(): Promise<string[]> {
  const found: string[] = [];
  const look = (what: string, text: string, pattern: RegExp) =>
    text
      .split("\n")
      .filter((line) => pattern.test(line))
      .forEach((line) => found.push(`${what}: ${line}`));
  const processes = readdirSync("/proc")
    .filter((name) => /^\d+$/.test(name))
    .map((pid) => {
      try {
        return readFileSync(`/proc/${pid}/cmdline`, "utf8").replaceAll("\0", " ");
      } catch {
        return "";
      }
    });
  look(
    "process",
    processes.join("\n"),
    /^\S*(kube-apiserver|kubelet|kube-proxy|etcd|coredns|network-policy|object-store|containerd|containerd-shim\S*|mariadbd|beam.smp|memcached|uwsgi|qemu-system\S*)\s.*|\/pause( |$)/,
  );
  look(
    "mount",
    readFileSync("/proc/mounts", "utf8"),
    new RegExp(`${project}/.genestack|/var/lib/(nova|libvirt)`),
  );
  look("loop device", await run("losetup", ["--all"]), new RegExp(`${project}/.genestack`));
  look("interface", await run("ip", ["-o", "link"]), /(cni0|veth|genestack|ovs-netdev|br-ex)/);
  look("route", await run("ip", ["route", "show", network.external]), /./);
  look("namespace", (await attempt("ip", ["netns"])).stdout, /^(cni|ovnmeta)-/);
  look("rule", (await attempt("iptables-save", [])).stdout, /(CNI-|KUBE-)/);
  const ipsets = await attempt("ipset", ["list", "-name"]).catch(() => undefined);
  look("ipset", ipsets?.stdout ?? "", /^(KUBE|TMP)-/);
  look("table", (await attempt("nft", ["list", "tables"])).stdout, /(kube-proxy|genestack)/);
  look(
    "cgroup",
    (await attempt("find", ["/sys/fs/cgroup", "-maxdepth", "3", "-type", "d"])).stdout,
    /\/(kubepods|genestack-)/,
  );
  return found;
}
