import type { Container, Pod } from "@reconcile/api";
import type { ContainerToKill } from "./actions";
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

/** Whether an init container is a sidecar, which keeps running alongside the regular containers. */
export function isSidecar({ restartPolicy }: Container): boolean {
  return restartPolicy === "Always";
}

/** Stage 4. Returns whether the pod is initialized, and which init containers to start or stop. */
export function computeInitActions(pod: Pod, status: RuntimeStatus, probes: Probes): InitActions {
  const containers = pod.spec?.initContainers ?? [];
  if (containers.length === 0) return { initialized: true, failed: false, toStart: [], toKill: [] };
  throw new Error("not written yet: computeInitActions");
}
