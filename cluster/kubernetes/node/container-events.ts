import type { Pod } from "@reconcile/api";
import type { RecordEvent } from "@/cluster/basics/client/event-recorder";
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

/** The kubelet lab only records image pulls. The other events that people look for follow from a pod's status. */
export function recordContainerEvents(old: Pod, pod: Pod, record: RecordEvent): void {
  for (const { name, state, containerID } of pod.status?.containerStatuses ?? []) {
    const before = old.status?.containerStatuses?.find((one) => one.name === name);
    if (containerID && containerID !== before?.containerID)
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
