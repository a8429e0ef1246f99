import { newBadRequest, newNotFound } from "@reconcile/api";
import type {
  Clock,
  Container,
  CRIContainerStatus,
  HttpResponse,
  Pod,
  RuntimeService,
} from "@reconcile/api";
import { containerNameLabel, podUidLabel } from "../solution/pod_config";
import { queryOf } from "@/labs/world/apiserver/query";
import { errorResponse } from "@/labs/world/apiserver/responses";
import { timestamp } from "@/labs/world/apiserver/timestamp";
import { applicationOf } from "@/labs/world/node/applications";

/** The runs of a pod's container that the runtime still has, newest first. */
async function runsOf(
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

/** Whether a container would answer right now. @param port a number or one of the container's port names; any, if absent */
export async function isListening(
  runtime: RuntimeService,
  now: number,
  pod: Pod,
  container: Container,
  port?: number | string,
): Promise<boolean> {
  const application = applicationOf(container.image ?? "");
  const number = container.ports?.find(({ name }) => name && name === port)?.containerPort ?? port;
  if (!application || (number && application.port && number !== application.port)) return false;
  const [run] = await runsOf(runtime, pod, container.name);
  return run?.state === "CONTAINER_RUNNING" && now - run.startedAt >= application.listensAfter;
}

function linesOf(
  image: string,
  run: CRIContainerStatus,
  now: number,
): [time: number, text: string][] {
  const { listensAfter = 0, port, lastWords } = applicationOf(image) ?? {};
  const hasExited = run.state === "CONTAINER_EXITED";
  const lines: [number, string][] = [[run.startedAt, `starting ${image}`]];
  if (run.startedAt + listensAfter <= (hasExited ? run.finishedAt : now))
    lines.push([run.startedAt + listensAfter, port ? `listening on :${port}` : "ready"]);
  // SIGKILL leaves a program no time to log.
  if (hasExited && run.exitCode !== 137) lines.push([run.finishedAt, lastWords ?? "shutting down"]);
  return lines;
}

/** The kubelet's /containerLogs/{namespace}/{pod}/{container}. */
export async function containerLogs(
  url: string,
  runtime: RuntimeService,
  clock: Clock,
  podAt: (key: string) => Pod | undefined,
): Promise<HttpResponse> {
  const { path, query } = queryOf(url);
  const [, , namespace, name = "", container = ""] = path.split("/");
  const pod = podAt(`${namespace}/${name}`);
  if (!pod?.spec) return errorResponse(newNotFound({ group: "", resource: "pods" }, name));
  const isSet = (flag: string) => query.get(flag) === "true";
  const runs = await runsOf(runtime, pod, container);
  let run = isSet("previous") ? runs.find(({ state }) => state === "CONTAINER_EXITED") : runs[0];
  if (run === undefined) {
    const { reason = "ContainerCreating" } =
      pod.status?.containerStatuses?.find((one) => one.name === container)?.state?.waiting ?? {};
    const which = `container "${container}" in pod "${name}"`;
    return errorResponse(
      newBadRequest(
        isSet("previous")
          ? `previous terminated ${which} not found`
          : `${which} is waiting to start: ${reason}`,
      ),
    );
  }
  const { image = "" } =
    [...pod.spec.containers, ...(pod.spec.initContainers ?? [])].find(
      (one) => one.name === container,
    ) ?? {};
  let sent = Math.max(
    0,
    linesOf(image, run, clock.now()).length - Number(query.get("tailLines") ?? Infinity),
  );
  let isOver = false;
  const read = async () => {
    while (run && !isOver) {
      const lines = linesOf(image, run, clock.now()).slice(sent);
      sent += lines.length;
      isOver = !isSet("follow") || run.state === "CONTAINER_EXITED";
      if (lines.length > 0)
        return lines
          .map(([time, text]) => `${isSet("timestamps") ? `${timestamp(time)} ` : ""}${text}\n`)
          .join("");
      if (isOver) break;
      await clock.sleep(250);
      run = await runtime.containerStatus(run.id).catch(() => undefined);
    }
    return undefined;
  };
  return {
    status: 200,
    headers: { "content-type": "text/plain" },
    body: { read, close: () => void (isOver = true) },
  };
}
