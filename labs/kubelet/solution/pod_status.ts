import type { ContainerStatus, Pod, PodCondition, PodStatus } from "@reconcile/api";
import * as conditions from "./conditions";
import { containerStatuses, withProbeResults, type StartErrors } from "./container_statuses";
import { getPhase, nextPhase } from "./phase";
import type { Probes } from "./probe_results";
import { currentContainer, type RuntimeStatus } from "./runtime_status";
import { timestamp } from "./timestamp";

export interface PodStatusInput {
  readonly pod: Pod;
  readonly runtime: RuntimeStatus;
  readonly probes: Probes;
  /** The previously reported status. */
  readonly previous: PodStatus;
  readonly startErrors: StartErrors;
  /** True if none of the pod's containers will be started again. */
  readonly terminal: boolean;
  readonly now: number;
}

/**
 * Builds the pod status that the API shows (pkg/kubelet/kubelet_pods.go, generateAPIPodStatus).
 * Given. It calls your functions.
 */
export function generatePodStatus(input: PodStatusInput): PodStatus {
  const { pod, runtime, previous, terminal, now } = input;
  const initContainerStatuses = statusesOf("initContainers", previous.initContainerStatuses, input);
  const regular = statusesOf("containers", previous.containerStatuses, input);
  const ephemeral = statusesOf("ephemeralContainers", previous.ephemeralContainerStatuses, input);
  const all = [...initContainerStatuses, ...regular];
  const initialized = (pod.spec?.containers ?? []).some(({ name }) =>
    currentContainer(runtime, name),
  );
  const computed = getPhase(pod, all, { terminal, initialized });
  const published = nextPhase(computed, previous, pod.status ?? {});
  const phase = published.phase ?? computed;

  const others = (pod.status?.conditions ?? []).filter(({ type }) => !own.includes(type));
  const ip = runtime.sandboxes[0]?.ip;
  return {
    ...published,
    phase,
    conditions: [
      ...others,
      ...[
        conditions.readyToStartContainersCondition(pod, runtime),
        conditions.initializedCondition(pod, all, phase),
        conditions.readyCondition(pod, all, phase, others),
        conditions.containersReadyCondition(pod, all, phase),
        { type: "PodScheduled", status: "True" } as const,
      ].map((condition) => withTransition(condition, previous.conditions, now)),
    ],
    startTime: previous.startTime ?? timestamp(now),
    ...(ip && { podIP: ip, podIPs: [{ ip }] }),
    ...(initContainerStatuses.length > 0 && { initContainerStatuses }),
    containerStatuses: regular,
    ...(ephemeral.length > 0 && { ephemeralContainerStatuses: ephemeral }),
  };
}

/** The conditions that the kubelet owns. It leaves all others unchanged. */
const own = [
  "PodReadyToStartContainers",
  "Initialized",
  "Ready",
  "ContainersReady",
  "PodScheduled",
];

function statusesOf(
  list: "initContainers" | "containers" | "ephemeralContainers",
  previous: readonly ContainerStatus[] = [],
  { pod, runtime, startErrors, probes }: PodStatusInput,
): ContainerStatus[] {
  return containerStatuses({ pod, list, runtime, previous, startErrors }).map((status) =>
    withProbeResults(pod, status, probes),
  );
}

/** Updates `lastTransitionTime` only if the condition's status has changed. */
function withTransition(
  condition: PodCondition,
  previous: readonly PodCondition[] = [],
  now: number,
): PodCondition {
  const before = previous.find(({ type }) => type === condition.type);
  const lastTransitionTime =
    before?.status === condition.status && before.lastTransitionTime !== undefined
      ? before.lastTransitionTime
      : timestamp(now);
  return { ...condition, lastTransitionTime };
}
