import { AppError, type Process } from "./app";

/**
 * Stage 1. Groups processes into waves. Each process goes in the earliest wave after all of its
 * dependencies.
 */
export function startOrder(processes: readonly Process[]): Process[][] {
  throw new Error("not written yet: startOrder");
}
