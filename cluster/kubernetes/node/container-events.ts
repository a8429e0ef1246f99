import type { Clock, Pod, RuntimeService } from "@reconcile/api";
import type { RecordEvent } from "@/cluster/basics/client/event-recorder";
import { containerNameLabel, podUidLabel } from "@/labs/kubelet/solution/pod_config";
import { isMadeUp } from "./applications";
import { describeStandIn, runsDefaultServer, type StandInOptions } from "./stand-ins";

/**
 * Adds to the message of a `Pulled` event that the image may not exist, and what runs in its place.
 * Tutorials use a wrong tag to make a rollout fail.
 */
export function withMadeUpNotice(message: string, { spec }: Pod, options: StandInOptions): string {
  const image = /"(.*?)"/.exec(message)?.[1] ?? "";
  if (!isMadeUp(image)) return message;
  const containers = [...(spec?.containers ?? []), ...(spec?.initContainers ?? [])];
  const server = containers.find((one) => one.image === image && runsDefaultServer(one));
  const notices = [
    "any name and tag works here, but hello-world:unknown cannot be pulled",
    server && describeStandIn(server, options),
  ];
  return `${message} (simulated: ${notices.filter(Boolean).join("; ")})`;
}

interface StartEventOptions {
  readonly clock: Clock;
  /** The machine's own runtime, which is asked for a container's labels. */
  readonly source: RuntimeService;
  readonly pods: () => readonly Pod[];
  readonly record: RecordEvent;
}

/** Returns a runtime that records `Started` for each container that it starts. */
export function withStartEvents(
  runtime: RuntimeService,
  { clock, source, pods, record }: StartEventOptions,
): RuntimeService {
  async function recordStart(id: string, time: number): Promise<void> {
    const { labels = {} } = await source.containerStatus(id);
    const pod = pods().find(({ metadata }) => metadata?.uid === labels[podUidLabel]);
    const message = `Started container ${labels[containerNameLabel]}`;
    if (pod) record(pod, "Normal", "Started", message, time);
  }
  async function startContainer(id: string): Promise<void> {
    const time = clock.now();
    await runtime.startContainer(id);
    // The runtime may no longer know the container.
    recordStart(id, time).catch(() => {});
  }
  return new Proxy(runtime, {
    get: (_, name: keyof RuntimeService) =>
      name === "startContainer" ? startContainer : runtime[name],
  });
}

/**
 * The kubelet lab only records image pulls. These other events follow from a pod's status.
 * @param includesStarts true if the runtime lacks {@link withStartEvents}
 */
export function recordContainerEvents(
  old: Pod,
  pod: Pod,
  record: RecordEvent,
  includesStarts: boolean,
): void {
  for (const { name, state, containerID } of pod.status?.containerStatuses ?? []) {
    const before = old.status?.containerStatuses?.find((one) => one.name === name);
    if (includesStarts && containerID && containerID !== before?.containerID)
      record(pod, "Normal", "Started", `Started container ${name}`);
    if (
      state?.waiting?.reason === "CrashLoopBackOff" &&
      before?.state?.waiting?.reason !== "CrashLoopBackOff"
    )
      record(pod, "Warning", "BackOff", `Back-off restarting failed container ${name}`);
    if (state?.running && pod.metadata?.deletionTimestamp && !old.metadata?.deletionTimestamp)
      record(pod, "Normal", "Killing", `Stopping container ${name}`);
  }
}
