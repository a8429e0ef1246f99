import { readdirSync } from "node:fs";
import { getPriority, setPriority } from "node:os";

/**
 * The nice values of grader processes. Pages and saves come first, because a verdict can wait and
 * does not depend on time. With higher values, a busy machine would starve the graders.
 */
export const niceness = { usual: 5, slowLane: 10 } as const;

/**
 * Lowers the priority of a process permanently. On Linux each thread has its own priority, and V8
 * compiles the engine and collects garbage in background threads, so those are lowered too.
 */
export function lowerPriority(pid: number, nice: number): void {
  // The main thread comes first, so that any thread that it starts from now on inherits the value.
  lower(pid, nice);
  for (const thread of threadsOf(pid)) lower(thread, nice);
}

function lower(id: number, nice: number): void {
  try {
    if (getPriority(id) < nice) setPriority(id, nice);
  } catch {
    // The process or thread has just ended.
  }
}

function threadsOf(pid: number): number[] {
  if (process.platform !== "linux") return [];
  try {
    return readdirSync(/* turbopackIgnore: true */ `/proc/${pid}/task`).map(Number);
  } catch {
    // The process has just ended, or /proc is not mounted.
    return [];
  }
}
