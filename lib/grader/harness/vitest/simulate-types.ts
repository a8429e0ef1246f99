/** The types of `@reconcile/vitest`. A lab and Vitest itself each have an implementation. */
import type { TestContext } from "../api";

export type { Capabilities, Schedule, Simulation } from "@/lib/sim";
export type { TestContext };

// oxlint-disable-next-line typescript/no-explicit-any
type Untyped = Record<string, any>;

/**
 * Runs a part of a test with the simulation kernel. Return or await the result.
 *
 * `t` is the context that a lab's tests.ts gets: `t.sim()` creates a simulation, `t.seeds` repeats
 * it with other seeds, and `t.schedules` searches for faults that break it. Until `body` ends,
 * timers, `Date` and `Math.random` follow the latest simulation. Each life of a process has its own
 * copy of the student's modules, so a crash loses their variables and timers.
 *
 * @typeParam M the student's modules by file name, for `t.student`
 */
export declare function simulate<M = Untyped>(body: (t: TestContext<M>) => unknown): Promise<void>;
