import { newBadRequest } from "@reconcile/api";
import type {
  Clock,
  Container,
  ContainerStatus,
  CRIContainerStatus,
  HttpResponse,
  Pod,
  RuntimeService,
} from "@reconcile/api";
import { containerNameLabel, podUidLabel } from "@/labs/kubelet/solution/pod_config";
import { queryOf } from "@/labs/world/apiserver/query";
import { isTrue } from "../../apiserver/handlers/options";
import { absolutePath } from "@/cluster/shell/file-system";
import { applicationOf, documentRootOf } from "../applications";
import type { LogLine, ShellRuntime } from "../shell-runtime";
import { portOf, type StandInOptions } from "../stand-ins";
import { logResponse } from "./log-response";

/** A node's container runtime, and the low-level runtime under it. */
export interface NodeContainers extends StandInOptions {
  readonly runtime: RuntimeService;
  readonly shells: ShellRuntime;
}

export function containerOf({ spec }: Pod, name: string): Container | undefined {
  return [spec?.containers, spec?.initContainers, spec?.ephemeralContainers]
    .flatMap((list) => list ?? [])
    .find((one) => one.name === name);
}

/** The runs of a pod's container that the runtime still has, newest first. */
export async function runsOf(
  runtime: RuntimeService,
  pod: Pod,
  name: string,
): Promise<CRIContainerStatus[]> {
  const labelSelector = { [podUidLabel]: pod.metadata?.uid ?? "", [containerNameLabel]: name };
  const found = await runtime.listContainers({ labelSelector });
  const runs = await Promise.allSettled(found.map(({ id }) => runtime.containerStatus(id)));
  return runs
    .flatMap((run) => (run.status === "fulfilled" && run.value.startedAt > 0 ? [run.value] : []))
    .sort((a, b) => b.createdAt - a.createdAt);
}

/** The container's id, if it is running. */
export async function runningContainer(
  { runtime }: NodeContainers,
  pod: Pod,
  name: string,
): Promise<string | undefined> {
  const [run] = await runsOf(runtime, pod, name);
  return run?.state === "CONTAINER_RUNNING" ? run.id : undefined;
}

/** The container's id, if it would answer right now. One that runs a script never does. @param port a number or one of the container's port names; any, if absent */
export async function listeningContainer(
  { runtime, shells, hasRealPorts = false }: NodeContainers,
  now: number,
  pod: Pod,
  container: Container,
  port?: number | string,
): Promise<string | undefined> {
  const application = applicationOf(container.image ?? "");
  const number = container.ports?.find(({ name }) => name && name === port)?.containerPort ?? port;
  const ownPort = portOf(container, hasRealPorts);
  if (!application || (number && ownPort && number !== ownPort)) return undefined;
  const [run] = await runsOf(runtime, pod, container.name);
  const daemon = run?.state === "CONTAINER_RUNNING" && shells.daemonOf(run.id);
  if (daemon) return !number || daemon.listens(Number(number)) ? run.id : undefined;
  const isListening =
    run?.state === "CONTAINER_RUNNING" &&
    !shells.logOf(run.id) &&
    now >= shells.readyAt(run.id) &&
    now - run.startedAt >= application.listensAfter;
  return isListening ? run.id : undefined;
}

/** The file that a web server's container has for a URL's path, if any. */
export async function pageAt(
  machine: NodeContainers,
  pod: Pod,
  { name, image = "" }: Container,
  path: string,
): Promise<string | undefined> {
  const root = documentRootOf(image);
  const id = root && (await runningContainer(machine, pod, name));
  if (!id) return undefined;
  const file = root + absolutePath("", path);
  return machine.shells.readFile(id, file) ?? machine.shells.readFile(id, `${file}/index.html`);
}

/** The log of a container that runs its image's own program. */
function serverLog(shells: ShellRuntime, run: CRIContainerStatus, now: number): LogLine[] {
  const { image = run.image.image, program, socket } = shells.setupOf(run.id) ?? {};
  const { listensAfter = 0, port = socket?.port, lastWords } = applicationOf(image) ?? {};
  const hasExited = run.state === "CONTAINER_EXITED";
  const first = [`starting ${image}`, ...(program?.log ?? [])];
  const lines = first.map((text): LogLine => [run.startedAt, text]);
  const listensAt = Math.max(run.startedAt + listensAfter, shells.readyAt(run.id));
  if (listensAt <= (hasExited ? run.finishedAt : now))
    lines.push([listensAt, port ? `listening on :${port}` : "ready"]);
  // SIGKILL leaves a program no time to log.
  if (hasExited && run.exitCode !== 137) lines.push([run.finishedAt, lastWords ?? "shutting down"]);
  return lines;
}

/** A container has a previous run only once its status has a last state. Runs are sorted newest first. */
function findPreviousRun(
  exited: readonly CRIContainerStatus[],
  status: ContainerStatus | undefined,
): CRIContainerStatus | undefined {
  const last = status?.lastState?.terminated;
  if (!last) return undefined;

  return exited.find(({ id }) => last.containerID?.endsWith(`//${id}`)) ?? exited[0];
}

/** The kubelet's /containerLogs/{namespace}/{pod}/{container}. @param id the run to read, if not the latest */
export async function containerLogs(
  url: string,
  { runtime, shells, oldBehaviors }: NodeContainers,
  clock: Clock,
  pod: Pod,
  container: string,
  id?: string,
): Promise<HttpResponse> {
  const { query } = queryOf(url);
  const isSet = (flag: string) => isTrue(query.get(flag));
  const runs = (await runsOf(runtime, pod, container)).filter((one) => !id || one.id === id);
  const status = [
    ...(pod.status?.containerStatuses ?? []),
    ...(pod.status?.initContainerStatuses ?? []),
    ...(pod.status?.ephemeralContainerStatuses ?? []),
  ].find((one) => one.name === container);

  const exited = runs.filter(({ state }) => state === "CONTAINER_EXITED");
  const previous = oldBehaviors.previousLogIsAnyExitedRun
    ? exited[0]
    : findPreviousRun(exited, status);
  let run = isSet("previous") ? previous : runs[0];
  if (run === undefined) {
    const { reason = "ContainerCreating" } = status?.state?.waiting ?? {};
    const which = `container "${container}" in pod "${pod.metadata?.name}"`;
    throw newBadRequest(
      isSet("previous")
        ? `previous terminated ${which} not found`
        : `${which} is waiting to start: ${reason}`,
    );
  }
  const logOf = (run: CRIContainerStatus): { lines: readonly LogLine[]; dropped: number } => {
    const notices = shells.setupOf(run.id)?.notice?.split("\n") ?? [];
    const first = notices.map((text): LogLine => [run.startedAt, text]);
    return (
      shells.logOf(run.id) ?? {
        lines: [...first, ...serverLog(shells, run, clock.now())],
        dropped: 0,
      }
    );
  };
  return logResponse(url, clock, {
    read() {
      const { lines, dropped } = logOf(run!);
      return { lines, dropped, hasEnded: run!.state === "CONTAINER_EXITED" };
    },
    refresh: async () => !!(run = await runtime.containerStatus(run!.id).catch(() => undefined)),
  });
}
