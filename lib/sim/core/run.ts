import { SimulationError } from "./errors";
import { Unsettled, type Kernel } from "./kernel";

/** How far a run goes. */
export interface RunOptions {
  /**
   * A virtual time in ms: everything due until then happens, and time stands there afterwards. A predicate: until it holds, asked
   * before the first event and after each. A promise: until it has settled. Absent: until nothing is left to happen.
   */
  readonly until?: number | (() => boolean) | PromiseLike<unknown>;
  /** The most events this run may take; 1,000,000 unless told otherwise. */
  readonly maxEvents?: number;
}

/**
 * How a run ended. An idle cluster is success in one test and a deadlock in another, so the test
 * decides. An error in a component or a broken invariant is always wrong, and is thrown instead.
 */
export type Outcome =
  /** What was asked for has been reached. */
  | { readonly kind: "done"; readonly events: number }
  /**
   * Nothing is left to happen. If `until` was given, it was not reached: the program is stuck. `waiting` names the processes whose
   * async program has not ended.
   */
  | { readonly kind: "idle"; readonly events: number; readonly waiting: readonly string[] }
  /** `maxEvents` was used up. */
  | { readonly kind: "limit"; readonly events: number };

interface Goal {
  readonly deadline: number;
  readonly reached: (() => boolean) | undefined;
  readonly maxEvents: number;
}

function goalOf(options: RunOptions): Goal {
  const until = options.until;
  const maxEvents = options.maxEvents ?? 1_000_000;
  if (until === undefined) return { deadline: Infinity, reached: undefined, maxEvents };
  if (typeof until === "function") return { deadline: Infinity, reached: until, maxEvents };
  if (typeof until === "number") {
    if (!(until < Infinity))
      throw new SimulationError("bad-argument", `A run cannot last until ${until}.`);
    return { deadline: until, reached: undefined, maxEvents };
  }
  let settled = false;
  const settle = () => {
    settled = true;
  };
  until.then(settle, settle);
  return { deadline: Infinity, reached: () => settled, maxEvents };
}

/** The outcome if the run is over before its next event. */
function ended(kernel: Kernel, goal: Goal, events: number): Outcome | undefined {
  if (kernel.failure !== undefined) throw kernel.failure.error;
  const reached: unknown = goal.reached?.();
  if (reached) {
    if (!(reached instanceof Promise)) return { kind: "done", events };
    throw new SimulationError(
      "bad-argument",
      "The function in `until` returned a promise, which would end the run at once. Remove `async` from it, or pass the promise itself.",
    );
  }
  const next = kernel.queue.nextTime();
  if (next > goal.deadline) {
    if (kernel.now < goal.deadline) kernel.now = goal.deadline;
    return { kind: "done", events };
  }
  if (next === Infinity) {
    const waiting = kernel.processes
      .filter((process) => process.unfinished)
      .map((process) => process.name);
    return { kind: "idle", events, waiting };
  }
  return events >= goal.maxEvents ? { kind: "limit", events } : undefined;
}

/** Whether the run surely goes on with another event: what is nearly always so, told without further ado. */
function goesOn(kernel: Kernel, goal: Goal, events: number): boolean {
  if (kernel.failure !== undefined || goal.reached !== undefined || events >= goal.maxEvents)
    return false;
  const next = kernel.queue.nextTime();
  return next <= goal.deadline && next < Infinity;
}

function enter(kernel: Kernel): void {
  if (kernel.running) {
    throw new SimulationError(
      "already-running",
      "The simulation is running already; inside it, wait with clock.sleep instead.",
    );
  }
  kernel.running = true;
}

/** Runs a program that uses no promises; throws at the first event that does. */
export function runSync(kernel: Kernel, options: RunOptions): Outcome {
  enter(kernel);
  try {
    const goal = goalOf(options);
    for (let events = 0; ; events++) {
      if (kernel.unsettled === Unsettled.surely) {
        throw new SimulationError(
          "needs-async",
          "This program uses promises, which settle only after the caller has returned. Use `await run(…)` instead of `runSync(…)`.",
        );
      }
      if (!goesOn(kernel, goal, events)) {
        const outcome = ended(kernel, goal, events);
        if (outcome !== undefined) return outcome;
      }
      kernel.step();
      kernel.afterEvent();
    }
  } finally {
    kernel.running = false;
  }
}

/**
 * Calls `proceed` once the host's microtask queue is empty, or `fail` if it cannot tell. An `await`
 * chain can have any length, so only the host knows when a component is done. A run does not wait
 * after a synchronous event, because that would cost 2 to 10 µs each time.
 */
export type WhenDrained = (proceed: () => void, fail: (error: unknown) => void) => void;

function needsDrain(): never {
  throw new SimulationError(
    "needs-drain",
    "This program uses promises, so that its host has to say when they have settled: pass `drain` to new Simulation(…), a function whose promise resolves once the microtask queue is empty (in Node: () => new Promise((resolve) => setImmediate(resolve))). A program without promises can be run with runSync(…).",
  );
}

/**
 * Runs any program. After an event that may have made promises it waits until all that can settle have; a purely synchronous
 * event waits for nothing, unless lives are tracked. It goes on by callback: in an interpreter, an `await` costs more than the event.
 * @param answer makes the result of the outcome, or throws
 */
export function runAsync<T>(
  kernel: Kernel,
  whenDrained: WhenDrained | undefined,
  options: RunOptions,
  answer: (outcome: Outcome) => T,
): Promise<T> {
  return new Promise((resolve, reject) => {
    enter(kernel);
    let goal: Goal;
    let events = 0;
    /** Nothing was left to happen, but a synchronous component may have resolved a promise of the test. */
    let lastLook = false;

    const fail = (error: unknown): void => {
      kernel.running = false;
      reject(error);
    };

    const proceed = (): void => {
      try {
        for (let drained = whenDrained !== undefined; ; drained = false) {
          if (events > 0 && !lastLook) kernel.afterEvent();
          const outcome = goesOn(kernel, goal, events) ? undefined : ended(kernel, goal, events);
          if (outcome !== undefined) {
            if (outcome.kind === "idle" && whenDrained !== undefined && !lastLook) {
              lastLook = true;
              return whenDrained(proceed, fail);
            }
            kernel.running = false;
            // Promises that a synchronous event has resolved get two turns before the caller goes on.
            return resolve(drained ? answer(outcome) : Promise.resolve(answer(outcome)));
          }
          lastLook = false;
          kernel.step();
          events++;
          if (kernel.unsettled !== Unsettled.no || kernel.lives !== undefined) {
            kernel.unsettled = Unsettled.no;
            return (whenDrained ?? needsDrain)(proceed, fail);
          }
        }
      } catch (error) {
        fail(error);
      }
    };

    try {
      goal = goalOf(options);
      // The caller may have made promises before it called.
      if (whenDrained === undefined && kernel.unsettled === Unsettled.no) return proceed();
      kernel.unsettled = Unsettled.no;
      (whenDrained ?? needsDrain)(proceed, fail);
    } catch (error) {
      fail(error);
    }
  });
}
