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

/** Whether one of the container's `restartPolicyRules` matches this exit code. */
export function hasRestartRule(
  exitCode: number,
  { restartPolicy, restartPolicyRules = [] }: Container,
): boolean {
  const matches = ({ exitCodes }: ContainerRestartRule): boolean =>
    exitCodes?.operator === (exitCodes?.values?.includes(exitCode) ? "In" : "NotIn");
  return restartPolicy !== undefined && restartPolicyRules.some(matches);
}

/** Stage 1. Whether a container that exited with this code should be restarted. */
export function restartsAfter(exitCode: number, container: Container, pod: Pod): boolean {
  throw new Error("not written yet: restartsAfter");
}

/** Stage 1. Whether the container should be started or restarted. */
export function shouldContainerBeRestarted(
  container: Container,
  pod: Pod,
  status: RuntimeStatus,
): boolean {
  throw new Error("not written yet: shouldContainerBeRestarted");
}

/** Stage 1. Delays the restarts of a container that keeps exiting, with exponential back-off. */
export class CrashLoopBackOff {
  readonly #backoff: Backoff;

  constructor(clock: Clock, max = 300_000) {
    this.#backoff = new Backoff({ clock, initial: Math.min(10_000, max), max });
  }

  /**
   * Called right before a container is started. Returns 0 if it may start now. Otherwise returns
   * the full length of the current back-off, in ms.
   * @param finishedAt when the previous container with this name exited, in ms, or undefined if
   * there was none
   */
  delay(key: string, finishedAt: number | undefined): number {
    throw new Error("not written yet: CrashLoopBackOff.delay");
  }
}
