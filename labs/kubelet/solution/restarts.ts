import {
  Backoff,
  type Clock,
  type Container,
  type ContainerRestartRule,
  type Pod,
} from "@reconcile/api";
import { newestContainer, type RuntimeStatus } from "./runtime_status";

/** Returns the container's restart policy. Its own policy overrides the pod's. */
export function restartPolicyOf(container: Container, pod: Pod): "Always" | "OnFailure" | "Never" {
  return container.restartPolicy ?? pod.spec?.restartPolicy ?? "Always";
}

/** Whether one of the container's rules restarts it after this exit code. `RestartAllContainers` restarts only the container itself here. */
export function hasRestartRule(
  exitCode: number,
  { restartPolicy, restartPolicyRules = [] }: Container,
): boolean {
  const matches = ({ exitCodes }: ContainerRestartRule): boolean =>
    exitCodes?.operator === (exitCodes?.values?.includes(exitCode) ? "In" : "NotIn");
  return restartPolicy !== undefined && restartPolicyRules.some(matches);
}

/** Stage 1. Whether a container that has ended with this exit code is started again (pkg/api/v1/pod/util.go, ContainerShouldRestart). */
export function restartsAfter(exitCode: number, container: Container, pod: Pod): boolean {
  if (hasRestartRule(exitCode, container)) return true;
  const policy = restartPolicyOf(container, pod);
  return policy === "Always" || (policy === "OnFailure" && exitCode !== 0);
}

/** Stage 1. Whether the container has to be started, for the first time or again (pkg/kubelet/container/helpers.go). */
export function shouldContainerBeRestarted(
  container: Container,
  pod: Pod,
  status: RuntimeStatus,
): boolean {
  if (pod.metadata?.deletionTimestamp !== undefined) return false;
  const newest = newestContainer(status, container.name);
  if (newest?.state === "running") return false;
  return newest?.state !== "exited" || restartsAfter(newest.exitCode, container, pod);
}

/** Stage 1. Makes containers that keep ending wait longer and longer (pkg/kubelet/kuberuntime/kuberuntime_manager.go, doBackOff). */
export class CrashLoopBackOff {
  readonly #backoff: Backoff;

  constructor(clock: Clock, max = 300_000) {
    this.#backoff = new Backoff({ clock, initial: Math.min(10_000, max), max });
  }

  /**
   * Asked right before a container is started. 0: start it now. Otherwise it stays as it is, and this is the delay in force.
   * @param finishedAt when the newest container of that name ended; undefined if there was none
   */
  delay(key: string, finishedAt: number | undefined): number {
    if (finishedAt === undefined) return 0;
    if (this.#backoff.isInBackOffSince(key, finishedAt)) return this.#backoff.get(key);
    this.#backoff.next(key, finishedAt);
    return 0;
  }
}
