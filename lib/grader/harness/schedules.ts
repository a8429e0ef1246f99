import { failureKey, findFailure, type Finding, type RunSchedule, type Schedule } from "@/lib/sim";
import type { SchedulePlan } from "./api";
import { AssertionFailed } from "./failures";

/**
 * The budget for shrinking, in runs like the failed one: this many, or twice the plan's schedules.
 */
const minShrinkRuns = 20;

/** The cost of setting up a simulation, in events. */
const setUpCost = 10;

export interface ScheduleSearch {
  readonly plan: SchedulePlan;
  readonly seeds: readonly number[];
  /** Runs a schedule and throws its failure. */
  readonly run: RunSchedule;
  /** The number of events in the last run. */
  readonly events: () => number;
  /** The number of faults that the test wanted to add in the last run. */
  readonly countAdded: () => number;
}

/**
 * Finds the first failing schedule and shrinks it. Shrinking uses fuel that the reference never
 * needs, so its events are limited in proportion to the cost of a passing run. Otherwise a failed
 * test could be reported as "too slow".
 */
export function searchSchedules({
  plan,
  seeds,
  run,
  events,
  countAdded,
}: ScheduleSearch): Promise<Finding | undefined> {
  const { count, skip: _skip, network: _network, maxRuns = 200, ...search } = plan;
  const cost = () => events() + setUpCost;
  /** The budget for shrinking. It is undefined until a schedule has failed. */
  let eventsLeft: number | undefined;
  const runAndCharge = async (schedule: Schedule): Promise<void> => {
    try {
      await run(schedule);
      if (eventsLeft !== undefined) eventsLeft -= cost();
    } catch (error) {
      if (eventsLeft === undefined) eventsLeft = Math.max(minShrinkRuns, 2 * count) * cost();
      else eventsLeft -= cost();
      throw error;
    }
  };
  return findFailure({
    ...search,
    seeds,
    run: runAndCharge,
    maxRuns,
    keyOf,
    countAdded,
    enough: () => eventsLeft !== undefined && eventsLeft <= 0,
  });
}

/** Identifies a failure by its message without numbers, which change as a run gets shorter. */
function keyOf(error: unknown): string {
  if (!(error instanceof AssertionFailed)) return failureKey(error);
  const { code, message } = error.failure;
  return `${code} ${message?.en.replace(/\d+(\.\d+)?/g, "#") ?? ""}`;
}
