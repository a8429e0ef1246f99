import type { Clock, Container, Pod, Probe } from "@reconcile/api";
import { podUidLabel } from "@/labs/kubelet/solution/pod_config";
import { listeningContainer, runningContainer, type NodeContainers } from "./containers";
import { Signals } from "@/cluster/shell/process";
import { whyUnsupported } from "@/cluster/shell/programs";

/** The first probe can come before the API server has the pod's address. */
async function addressOf({ runtime }: NodeContainers, { metadata, status }: Pod): Promise<string> {
  if (status?.podIP) return status.podIP;
  const labelSelector = { [podUidLabel]: metadata?.uid ?? "" };
  const [sandbox] = await runtime.listPodSandbox({ state: "SANDBOX_READY", labelSelector });
  const found = sandbox && (await runtime.podSandboxStatus(sandbox.id).catch(() => undefined));
  return found?.network.ip ?? "";
}

/** The kubelet runs an exec probe's command only if the shell has every program that it names. */
export function canRunProbeCommand(command: readonly string[]): boolean {
  return !whyUnsupported(command, () => undefined);
}

/** Why a probe fails. Undefined if it succeeds. */
export async function probeFailure(
  machine: NodeContainers,
  clock: Clock,
  pod: Pod,
  container: Container,
  { exec, httpGet, tcpSocket, grpc, timeoutSeconds = 1 }: Probe,
): Promise<string | undefined> {
  const id = exec && (await runningContainer(machine, pod, container.name));
  // A stand-in server doesn't write the files that the real program would, so its exec probes only ask whether it is up.
  if (!id || !machine.shells.logOf(id)) {
    const port = (httpGet ?? tcpSocket ?? grpc)?.port;
    const number = container.ports?.find(({ name }) => name === port)?.containerPort ?? port;
    const listening = await listeningContainer(machine, clock.now(), pod, container, port);
    const daemon = listening && httpGet && machine.shells.daemonOf(listening);
    if (daemon) {
      const target = { host: "", virtualHost: "", port: Number(number), path: httpGet.path ?? "/" };
      const reply = await daemon.serve(target);
      if (reply.failure) return "EOF";
      return reply.status < 400 ? undefined : `HTTP probe failed with statuscode: ${reply.status}`;
    }
    if (listening) return undefined;
    if (!port) return "connection refused";
    const address = `${await addressOf(machine, pod)}:${number}`;
    const request = httpGet ? `Get "http://${address}${httpGet.path ?? "/"}": ` : "";
    return `${request}dial tcp ${address}: connect: connection refused`;
  }
  const { command = [] } = exec;
  if (!canRunProbeCommand(command)) return undefined;
  let output = "";
  const write = (text: string) => void (output = (output + text).slice(0, 1_000));
  const signals = new Signals();
  const timer = clock.setTimer(timeoutSeconds * 1_000, () => signals.kill());
  const streams = { readLine: async () => undefined, stdout: write, stderr: write };
  const exitCode = await machine.shells.run(id, command, streams, signals);
  timer.stop();
  if (exitCode === 0) return undefined;
  return signals.isKilled ? `command timed out after ${timeoutSeconds}s` : output.trim();
}
