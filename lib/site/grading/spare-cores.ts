import { type EventLoopUtilization, performance } from "node:perf_hooks";

/** The event loop's utilization is measured over at least this many ms. */
const windowMs = 500;
/** From this utilization on, the web process needs a core of its own. */
const busy = 0.5;
/** From this utilization on, requests queue up. Garbage collection and disk writes need a core too. */
const saturated = 0.85;

/**
 * Returns a function that says how many cores this process can leave to graders at the moment.
 * Their low priority is not enough: it still gives each grader a quarter of a core that it shares
 * with the web process, and has no effect on a container's CPU quota.
 */
export function spareCores(
  cores: number,
  measure: () => Pick<EventLoopUtilization, "active" | "idle"> = () =>
    performance.eventLoopUtilization(),
): () => number {
  let last = measure();
  let utilization = 0;
  return () => {
    const current = measure();
    const active = current.active - last.active;
    const elapsed = active + current.idle - last.idle;
    if (elapsed >= windowMs) {
      utilization = active / elapsed;
      last = current;
    }
    if (utilization >= saturated) return Math.max(0, cores - 2);
    return utilization >= busy ? Math.max(1, cores - 1) : Infinity;
  };
}
