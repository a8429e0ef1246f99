import type { ScenarioAction } from "@/lib/sim/scenario";
import type { Moment } from "../lens";

/** Leaves out `at` from each form of an action. */
type Timeless<A> = A extends unknown ? Omit<A, "at"> : never;

/** An action that the reader may take, and that has no time yet. */
export type UnscheduledAction = Timeless<ScenarioAction>;

/**
 * Adds the reader's action, and drops those that were scheduled for later. It happens at the next
 * whole millisecond, so that what the reader has already seen stays the same.
 */
export function scheduleAction(
  actions: readonly ScenarioAction[],
  unscheduled: UnscheduledAction,
  now: number,
): { readonly actions: readonly ScenarioAction[]; readonly at: number } {
  const at = Math.floor(now) + 1;
  return {
    actions: [
      ...actions.filter((action) => action.at <= now),
      { ...unscheduled, at } as ScenarioAction,
    ],
    at,
  };
}

/** Whether an action would change anything at a moment. */
export function isActionPossible(
  action: UnscheduledAction,
  moment: Moment,
  all: readonly string[],
): boolean {
  switch (action.kind) {
    case "crash":
      return !moment.down.has(action.process);
    case "restart":
      return moment.down.has(action.process);
    case "pause":
      return !moment.down.has(action.process) && !moment.paused.has(action.process);
    case "resume":
      return moment.paused.has(action.process);
    case "cut":
      return action.group.length > 0 && action.group.length < all.length;
    case "heal":
      return moment.faults.some((fault) => fault.kind === "partition");
    case "custom":
      return action.process === undefined || !moment.down.has(action.process);
  }
}
