/**
 * Makes Node's timers, `Date`, `performance.now` and `Math.random` follow the simulation. As in a
 * lab, the functions are replaced once and for all, so that a test's spies are on top of them.
 */
import { vi } from "vitest";
import { simulateMessages } from "../harness/vitest/run-simulated";
import { toDelay, type SimulatedTime } from "../harness/vitest/simulated-time";

type Callback = (...args: unknown[]) => unknown;

/** A function of a global object. Fake timers replace some of those objects. */
interface Slot {
  readonly findOwner: () => object;
  readonly key: string;
  readonly stub: Callback;
}

/** The running simulation's time. Outside a simulation, the stubs call the original functions. */
let activeTime: SimulatedTime | undefined;
const timerIds = new WeakMap<object, number>();
const realDate = Date;
const realPerformance = performance;

function setTimer(
  clock: SimulatedTime,
  callback: unknown,
  ms: number,
  args: unknown[],
  repeats = false,
) {
  const id = clock.setTimer(() => (callback as Callback)(...args), ms, repeats);
  const timer: object = { ref: () => timer, unref: () => timer, [Symbol.toPrimitive]: () => id };
  timerIds.set(timer, id);
  return timer;
}

/** Replaces a function with a stub that calls `simulated` during a simulation, else the original. */
function install(
  findOwner: () => object,
  key: string,
  simulated: (clock: SimulatedTime, args: unknown[], original: Callback) => unknown,
): Slot {
  const owner = findOwner();
  const unbound = Reflect.get(owner, key) as Callback;
  const original = unbound.bind(owner);
  const stub: Callback = (...args) =>
    activeTime ? simulated(activeTime, args, original) : original(...args);
  Reflect.set(owner, key, stub);
  return { findOwner, key, stub };
}

function clearTimer(clock: SimulatedTime, [timer]: unknown[], original: Callback): void {
  const id = typeof timer === "number" ? timer : timerIds.get(timer as object);
  if (id === undefined) original(timer);
  else clock.clearTimer(id);
}

const findGlobal = (): object => globalThis;
const fakeableSlots = [
  install(findGlobal, "setTimeout", (clock, [callback, ms, ...args]) =>
    setTimer(clock, callback, toDelay(ms), args),
  ),
  install(findGlobal, "setInterval", (clock, [callback, ms, ...args]) =>
    setTimer(clock, callback, toDelay(ms), args, true),
  ),
  install(findGlobal, "setImmediate", (clock, [callback, ...args]) =>
    setTimer(clock, callback, 0, args),
  ),
  install(findGlobal, "clearTimeout", clearTimer),
  install(findGlobal, "clearInterval", clearTimer),
  install(findGlobal, "clearImmediate", clearTimer),
  install(
    () => Date,
    "now",
    (clock) => clock.readDate(),
  ),
  install(
    () => performance,
    "now",
    (clock) => clock.readElapsed(),
  ),
];
install(
  () => Math,
  "random",
  (clock, _, original) => clock.drawRandom() ?? original(),
);
// Node's own `AbortSignal.timeout` does not call the global `setTimeout`.
install(
  () => AbortSignal,
  "timeout",
  (_, [ms]) => {
    const controller = new AbortController();
    const reason = new DOMException("The operation was aborted due to timeout", "TimeoutError");
    setTimeout(() => controller.abort(reason), ms as number);
    return controller.signal;
  },
);

// The first call sets a timer, which a test's spy must not see.
vi.isFakeTimers();

/** Runs `body` in the simulation's time, even if the test has turned fake timers on. */
export async function withSimulatedTime(
  simulated: SimulatedTime,
  body: () => Promise<void>,
): Promise<void> {
  const SimulatedDate = new Proxy(realDate, {
    construct: (type, args: unknown[], target) =>
      Reflect.construct(type, args.length > 0 ? args : [simulated.readDate()], target) as object,
  });
  const isFaked = vi.isFakeTimers() || vi.getMockedSystemTime() !== null;
  const currentFunctions = fakeableSlots.map(({ findOwner, key }): unknown =>
    Reflect.get(findOwner(), key),
  );
  const refuse = (): never => {
    throw new Error(simulateMessages.fakeTime);
  };
  const restorers = [
    replace(globalThis, "Date", SimulatedDate),
    replace(globalThis, "performance", realPerformance),
    replace(vi, "useFakeTimers", refuse),
    replace(vi, "setSystemTime", refuse),
    ...(isFaked
      ? fakeableSlots.map((slot, index) => bypassFake(slot, currentFunctions[index]))
      : []),
  ];
  activeTime = simulated;
  try {
    await body();
  } finally {
    activeTime = undefined;
    for (const restore of restorers.reverse()) restore();
  }
}

/** Puts the stub in a fake's place. A spy on the fake stays, and calls the stub instead. */
function bypassFake({ findOwner, key, stub }: Slot, current: unknown): () => void {
  if (!vi.isMockFunction(current)) return replace(findOwner(), key, stub);
  const restore = replace(findOwner(), key, current);
  if (current.getMockImplementation()) return restore;
  current.mockImplementation(stub);
  return () => {
    if (current.getMockImplementation() === stub) current.mockImplementation(undefined as never);
    restore();
  };
}

/** Sets a property, and returns a function that restores it. */
function replace(object: object, key: string, value: unknown): () => void {
  const original: unknown = Reflect.get(object, key);
  Reflect.set(object, key, value);
  return () => void Reflect.set(object, key, original);
}
