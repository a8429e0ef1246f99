/**
 * Both kinds of timers are virtual. The "real" clock advances whenever a test has nothing else to
 * wait for. The fake one advances when the test says so. Inside `simulate`, the kernel's clock
 * replaces both.
 */
import { withGlobal, type Clock } from "@sinonjs/fake-timers";
import { AssertionFailed, stuck } from "../failures";
import { Lives } from "./lives";
import { simulateMessages } from "./run-simulated";
import { startTime, toDelay, type SimulatedTime } from "./simulated-time";

type Callback = (...args: unknown[]) => void;

/** A longer delay would overflow. */
const longestDelay = 2 ** 31 - 1;
const fakeableNames = ["setTimeout", "setInterval", "setImmediate", "Date", "performance"];

/** Resolves when the microtask queue is empty. */
let drain = (): Promise<void> => Promise.resolve();
/** The steps of the fake clock's async methods, which wait for the microtasks before them. */
let pendingSteps: (() => void)[] = [];
let fakedNames: readonly string[] = [];
let fakeStart = startTime;
/** The timer of the running test's time limit. Student code could guess its id. */
let deadlineTimer: unknown;
/** These are set while `simulate` runs. The promise never rejects. */
let simulatedTime: SimulatedTime | undefined;
let simulationEnd: Promise<unknown> | undefined;

const { createClock } = withGlobal({
  Date,
  Promise,
  // The library gives its clocks only the features that the host has.
  performance: { now: () => 0 },
  setImmediate: (step: () => void) => pendingSteps.push(step),
} as never);
// The library cannot create a clock once the built-ins are frozen.
const realClock = createClock(startTime);
const fakeClock = createClock(startTime);

const chooseClock = (name: string): Clock => (fakedNames.includes(name) ? fakeClock : realClock);

export function resetTime(drainMicrotasks: () => Promise<void>): void {
  drain = drainMicrotasks;
  pendingSteps = [];
  fakedNames = [];
  simulatedTime = Lives.active = undefined;
  realClock.reset();
  fakeClock.reset();
}

export async function withSimulatedTime(
  time: SimulatedTime,
  run: () => Promise<void>,
): Promise<void> {
  if (simulatedTime) throw new Error(simulateMessages.nested);
  simulatedTime = time;
  const ended = run().finally(() => (simulatedTime = undefined));
  simulationEnd = ended.catch(() => {});
  return ended;
}

export const findSimulatedTime = (): SimulatedTime | undefined => simulatedTime;

export function readTime(source: "Date" | "performance"): number {
  if (simulatedTime)
    return source === "Date" ? simulatedTime.readDate() : simulatedTime.readElapsed();
  const clock = chooseClock(source);
  return source === "Date" ? clock.now : (clock.performance as Performance).now();
}

function setTimer(name: "setTimeout" | "setInterval", callback: Callback, ms: unknown): unknown {
  if (simulatedTime) return simulatedTime.setTimer(callback, toDelay(ms), name === "setInterval");
  const clock = chooseClock(name);
  // Node's shortest delay is 1 ms.
  const delay = Math.max(Number(ms) || 0, clock === realClock ? 1 : 0);
  return clock[name](callback, delay);
}

/** Ids are unique across clocks. */
function clearTimer(name: "clearTimeout" | "clearImmediate", id: unknown): void {
  if (typeof id !== "number" || id === deadlineTimer) return;
  simulatedTime?.clearTimer(id);
  for (const clock of [realClock, fakeClock]) if (clock.timers?.has(id)) clock[name](id as never);
}

/** The library gets only numbers and our own functions. */
export const timerFunctions = {
  setTimeout: (callback: Callback, ms?: number, ...args: unknown[]): unknown =>
    setTimer("setTimeout", () => callback(...args), ms),
  setInterval: (callback: Callback, ms?: number, ...args: unknown[]): unknown =>
    setTimer("setInterval", () => callback(...args), ms),
  setImmediate: (callback: Callback, ...args: unknown[]): unknown =>
    simulatedTime?.setTimer(() => callback(...args), 0, false) ??
    chooseClock("setImmediate").setImmediate(() => callback(...args)),
  clearTimeout: (id: unknown): void => clearTimer("clearTimeout", id),
  clearInterval: (id: unknown): void => clearTimer("clearTimeout", id),
  clearImmediate: (id: unknown): void => clearTimer("clearImmediate", id),
};

/** Runs microtasks and real timers until `isDone`, for at most `ms`. Zero means no limit. */
export async function passTime(
  ms: number,
  isDone: () => boolean,
): Promise<"done" | "idle" | "timeout"> {
  let isLate = false;
  deadlineTimer = realClock.setTimeout(
    () => void (isLate = true),
    Math.min(ms || Infinity, longestDelay),
  );
  try {
    for (;;) {
      await drain();
      const step = pendingSteps.shift();
      if (step) step();
      // The kernel decides when its work is done or stuck.
      else if (simulatedTime) await simulationEnd;
      else if (isDone()) return "done";
      else if (isLate) return "timeout";
      // The one timer that is always left is the deadline.
      else if (realClock.countTimers() <= 1) return "idle";
      else realClock.next();
    }
  } finally {
    realClock.clearTimeout(deadlineTimer as never);
  }
}

/** Waits for the result of a test or a hook, while real timers run. */
export async function settle(result: unknown, timeout: number): Promise<unknown> {
  if (result === undefined) return undefined;
  const promise = new Promise((resolve) => resolve(result));
  let isSettled = false;
  const markSettled = (): void => void (isSettled = true);
  promise.then(markSettled, markSettled);
  const outcome = await passTime(timeout, () => isSettled);
  if (outcome === "done") return promise;
  if (outcome === "idle") throw new AssertionFailed(stuck);
  throw new AssertionFailed({
    code: "limit",
    message: {
      en: `The test did not finish within ${timeout} ms of virtual time.`,
      zh: `测试没有在 ${timeout} 毫秒的虚拟时间内结束。`,
    },
  });
}

/** Waits in real time, and advances the fake clock as much. */
export async function sleep(ms: number): Promise<void> {
  await new Promise((resolve) => realClock.setTimeout(resolve, ms));
  if (isFakeTimers()) fakeClock.tick(ms);
}

export interface FakeOptions {
  readonly now?: number | Date;
  readonly toFake?: readonly string[];
  readonly doNotFake?: readonly string[];
  readonly loopLimit?: number;
}

/** Drops the fake timers, and returns to the time at which they were turned on. */
function restartFake(): void {
  fakeClock.reset();
  fakeClock.setSystemTime(fakeStart);
}

function refuseInSimulation(): void {
  if (Lives.active) throw new Error(simulateMessages.fakeTime);
}

export function useFakeTimers(options: FakeOptions = {}): void {
  refuseInSimulation();
  const { now, toFake = fakeableNames, doNotFake, loopLimit = 10_000 } = options;
  fakeStart = Number(now ?? readTime("Date"));
  fakeClock.loopLimit = loopLimit;
  restartFake();
  fakedNames = toFake.filter((name) => !doNotFake?.includes(name));
}

export function useRealTimers(): void {
  fakedNames = [];
}

const isFakeTimers = (): boolean => fakedNames.includes("setTimeout");

function requireFake(): Clock {
  if (fakedNames.length === 0)
    throw new Error("Timers are not faked. Call vi.useFakeTimers() first.");
  return fakeClock;
}

/** These are methods of `vi` and `jest`. */
export const timerControls = {
  isFakeTimers,
  advanceTimersByTime: (ms: number): void => void requireFake().tick(ms),
  advanceTimersByTimeAsync: (ms: number): Promise<unknown> => requireFake().tickAsync(ms),
  advanceTimersToNextTimer(count = 1): void {
    for (let i = 0; i < count; i++) {
      requireFake().next();
      // Other timers may be due at the same time.
      fakeClock.tick(0);
    }
  },
  async advanceTimersToNextTimerAsync(count = 1): Promise<void> {
    for (let i = 0; i < count; i++) {
      await requireFake().nextAsync();
      fakeClock.tick(0);
    }
  },
  runAllTimers: (): void => void requireFake().runAll(),
  runAllTimersAsync: (): Promise<unknown> => requireFake().runAllAsync(),
  runOnlyPendingTimers: (): void => void requireFake().runToLast(),
  runOnlyPendingTimersAsync: (): Promise<unknown> => requireFake().runToLastAsync(),
  getTimerCount: (): number => requireFake().countTimers(),
  clearAllTimers: (): void =>
    fakedNames.some((name) => name !== "Date") ? restartFake() : undefined,
  getRealSystemTime: (): number => realClock.now,
  setSystemTime(time: number | string | Date): void {
    refuseInSimulation();
    if (fakedNames.length === 0) fakedNames = ["Date"];
    fakeClock.setSystemTime(new Date(time).getTime());
  },
};
