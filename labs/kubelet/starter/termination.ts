import type { Clock, Container, Pod, RuntimeService } from "@reconcile/api";
import type { KillReason } from "./actions";
import { isSidecar } from "./init_containers";
import type { RuntimeContainer, RuntimeStatus } from "./runtime_status";

/** The minimum time that a container gets to exit before it is killed, in ms. */
const minimumGracePeriod = 2_000;

export interface Killer {
  readonly clock: Clock;
  readonly runtime: RuntimeService;
}

/**
 * Stage 14. Returns the container's grace period, in ms. The placeholder below is enough for
 * earlier stages.
 */
export function gracePeriodOf(pod: Pod, container?: Container, reason?: KillReason): number {
  return 30_000;
}

/**
 * Stage 14. Stops the pod's containers, then its sandbox. The placeholder below stops all
 * containers at once, which is enough for earlier stages.
 */
export async function killPod(
  pod: Pod,
  { containers, sandboxes }: RuntimeStatus,
  killer: Killer,
  gracePeriod = gracePeriodOf(pod),
): Promise<void> {
  const deadline = killer.clock.now() + gracePeriod;
  const running = containers.filter(({ state }) => state === "running" || state === "unknown");
  await Promise.all(
    running.map(({ id, name }) => stopContainer(id, specOf(pod, name), deadline, killer)),
  );
  for (const { id, state } of sandboxes)
    if (state === "ready") await killer.runtime.stopPodSandbox(id);
}

/**
 * Stage 14. Stops one container, and resolves when it has exited.
 * @param turn resolves when the containers that must stop before this one have exited
 */
export async function stopContainer(
  id: string,
  container: Container | undefined,
  deadline: number,
  { clock, runtime }: Killer,
  turn: Promise<unknown> = Promise.resolve(),
): Promise<void> {
  await runtime.stopContainer(id, Math.max(deadline - clock.now(), minimumGracePeriod));
}

/** Finds a container's spec by name. */
function specOf({ spec }: Pod, name: string): Container | undefined {
  return [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])].find(
    (container) => container.name === name,
  );
}
