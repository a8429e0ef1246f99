import type { Container, Pod } from "@reconcile/api";
import type { ContainerToKill, KillReason } from "./actions";
import type { Probes } from "./probe_results";
import { restartPolicyOf, shouldContainerBeRestarted } from "./restarts";
import { currentContainer, type RuntimeContainer, type RuntimeStatus } from "./runtime_status";

export interface InitActions {
  /** True if the pod's regular containers may start. */
  readonly initialized: boolean;
  /** True if an init container has failed and will not be restarted, which fails the pod. */
  readonly failed: boolean;
  /** Indexes into the pod's `initContainers`, in ascending order. */
  readonly toStart: readonly number[];
  readonly toKill: readonly ContainerToKill[];
}

/** What one init container asks for. */
interface Step {
  /** It has done its part: the next one may start. */
  readonly done?: boolean;
  readonly failed?: boolean;
  /** Start it, for the first time or again. */
  readonly start?: boolean;
  readonly kill?: KillReason;
}

/** Whether an init container is a sidecar, which keeps running alongside the regular containers. */
export function isSidecar({ restartPolicy }: Container): boolean {
  return restartPolicy === "Always";
}

/**
 * Stage 3. How far a pod has come with its init containers, and what has to be done for them
 * (pkg/kubelet/kuberuntime/kuberuntime_container.go, computeInitContainerActions).
 *
 * It looks from the last one to the first: the newest that was started tells that those before it are done, even if the runtime has
 * removed them meanwhile. From there on only sidecars matter.
 */
export function computeInitActions(pod: Pod, status: RuntimeStatus, probes: Probes): InitActions {
  const containers = pod.spec?.initContainers ?? [];
  const started = (pod.spec?.containers ?? []).some(({ name }) => currentContainer(status, name));
  let initialized = started || containers.length === 0;
  let reached = initialized;
  const toStart: number[] = [];
  const toKill: ContainerToKill[] = [];

  for (const [i, container] of [...containers.entries()].reverse()) {
    const current = currentContainer(status, container.name);
    if (reached && !isSidecar(container)) continue;
    if (current === undefined) {
      if (reached) toStart.unshift(i);
      continue;
    }
    const step = isSidecar(container)
      ? sidecarStep(container, current, probes)
      : initStep(container, current, pod, status);
    if (step.kill !== undefined) toKill.push({ id: current.id, reason: step.kill });
    if (step.failed) return { initialized: false, failed: true, toStart: [], toKill };
    if (step.done && i === containers.length - 1) initialized = true;
    else if (step.done && !reached) toStart.unshift(i + 1);
    if (step.start) toStart.unshift(i);
    reached = true;
  }
  if (!reached) toStart.unshift(0);
  return { initialized, failed: false, toStart, toKill };
}

/** An init container runs until it has succeeded once. */
function initStep(
  container: Container,
  { state, exitCode }: RuntimeContainer,
  pod: Pod,
  status: RuntimeStatus,
): Step {
  switch (state) {
    case "created":
      return { start: true };
    case "running":
      return {};
    case "exited":
      if (exitCode === 0) return { done: true };
      return shouldContainerBeRestarted(container, pod, status)
        ? { start: true }
        : { failed: true };
    case "unknown":
      // No exit code, so restart rules cannot be asked.
      return restartPolicyOf(container, pod) === "Never"
        ? { failed: true }
        : { start: true, kill: "unknown" };
  }
}

/** A sidecar is kept running, whatever the pod's policy. It is done as soon as it has started; its liveness does not matter for that. */
function sidecarStep(container: Container, current: RuntimeContainer, probes: Probes): Step {
  if (current.state === "unknown") return { start: true, kill: "unknown" };
  if (current.state !== "running") return { start: true };
  if (container.startupProbe !== undefined) {
    const startup = probes.startup.get(current.id);
    if (startup === "failure") return { start: true, kill: "startup" };
    if (startup !== "success") return {};
  }
  if (current.image !== (container.image ?? ""))
    return { done: true, start: true, kill: "changed" };
  if (container.livenessProbe !== undefined && probes.liveness.get(current.id) === "failure")
    return { done: true, start: true, kill: "liveness" };
  return { done: true };
}
