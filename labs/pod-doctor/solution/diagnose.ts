import type { Event, Pod } from "@reconcile/api";
import type { Clues, Diagnosis } from "./diagnosis";
import { containerOf, messagesOf, quote } from "./events";
import { diagnoseExit } from "./exit";
import { podErrors, recognize } from "./patterns";
import { diagnoseScheduling } from "./scheduling";
import { diagnoseSetup } from "./setup";
import { diagnoseWaiting } from "./waiting";

const healthy: Diagnosis = { cause: "none", evidence: "" };

/**
 * Stage 5. Returns the pod's root cause. `events` are the pod's own, oldest first. `logs` is keyed
 * by container name.
 */
export function diagnose(
  pod: Pod,
  events: readonly Event[],
  logs: ReadonlyMap<string, string> = new Map(),
): Diagnosis {
  const early = diagnoseRemoval(pod) ?? diagnoseScheduling(pod);
  if (early) return early;
  const { phase, conditions } = pod.status ?? {};
  if (phase === "Succeeded") return healthy;

  for (const clues of containersOf(pod, events, logs)) {
    const found = diagnoseWaiting(clues) ?? diagnoseExit(clues);
    if (!found) continue;
    const object = found.cause === "image.platform" ? clues.image : found.object;
    return { ...found, object, container: clues.status.name };
  }
  if (phase === "Pending")
    return diagnoseSetup(events) ?? { cause: "pod.starting", evidence: phase };

  const ready = conditions?.find(({ type }) => type === "Ready");
  if (ready?.status === "True") return healthy;
  const [lost] = messagesOf(events, "NodeNotReady");
  if (lost) return { cause: "node.lost", object: pod.spec?.nodeName, evidence: lost };
  return {
    cause: "unknown",
    evidence: quote(ready ?? {}) || `Ready: ${ready?.status ?? "<none>"}`,
  };
}

/**
 * Explains why the whole pod was stopped. This check comes first, because the containers' exit
 * codes are then only a consequence.
 */
function diagnoseRemoval({ metadata, status }: Pod): Diagnosis | undefined {
  if (status?.reason) {
    const evidence = quote(status);
    const container = /Container (\S+) (?:was using|exceeded)/.exec(evidence)?.[1];
    return { cause: "unknown", evidence, container, ...recognize(podErrors, evidence) };
  }
  const disruption = status?.conditions?.find(({ type }) => type === "DisruptionTarget");
  if (disruption?.status === "True") return { cause: "pod.disrupted", evidence: quote(disruption) };
  if (!metadata?.deletionTimestamp) return undefined;
  return {
    cause: "pod.terminating",
    object: metadata.finalizers?.[0],
    evidence: `deletionTimestamp: ${metadata.deletionTimestamp}`,
  };
}

function containersOf(
  pod: Pod,
  events: readonly Event[],
  logs: ReadonlyMap<string, string>,
): Clues[] {
  const { initContainers = [], containers = [], restartPolicy = "Always" } = pod.spec ?? {};
  const { initContainerStatuses = [], containerStatuses = [], phase } = pod.status ?? {};
  return [...initContainerStatuses, ...containerStatuses].flatMap((status) => {
    const isInit = initContainerStatuses.includes(status);
    const spec = (isInit ? initContainers : containers).find(({ name }) => name === status.name);
    const longRunning = (spec?.restartPolicy ?? (isInit ? "Never" : restartPolicy)) === "Always";
    // The kubelet stops the sidecars of a pod that has failed.
    if (isInit && longRunning && phase === "Failed") return [];
    return {
      status,
      image: spec?.image ?? status.image,
      events: events.filter((event) => (containerOf(event) ?? status.name) === status.name),
      log: logs.get(status.name) ?? "",
      longRunning,
    };
  });
}
