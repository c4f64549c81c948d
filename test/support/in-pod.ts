import { run } from "../../lib/run";
import { namespace } from "./cloud";

/** Runs Python in the main container of a pod, or of a workload such as `deployment/nova-api`. Returns what it prints. */
export async function pythonIn(target: string, script: string, ...args: string[]): Promise<string> {
  const exec = ["exec", "-i", "-n", namespace, target, "--", "/var/lib/openstack/bin/python", "-", ...args];
  return (await run("kubectl", exec, { input: script, timeout: 120 })).trim();
}

/** Whether that pod can open a TCP connection. A name that does not resolve is an error. */
export async function connectsFrom(target: string, host: string, port: number): Promise<boolean> {
  const script = `
import socket, sys
client = socket.socket()
client.settimeout(5)
print(client.connect_ex((sys.argv[1], int(sys.argv[2]))))`;
  return (await pythonIn(target, script, host, `${port}`)) === "0";
}
