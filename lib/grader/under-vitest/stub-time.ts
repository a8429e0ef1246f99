import { toDelay, type SimulatedTime } from "../harness/vitest/simulated-time";

type Callback = (...args: unknown[]) => void;

/**
 * Makes Node's timers, `Date`, `performance.now` and `Math.random` follow the simulation.
 * @returns a function that undoes it
 */
export function stubTime(time: SimulatedTime): () => void {
  const setTimer = (callback: Callback, ms: number, args: unknown[], repeats = false): object => {
    const id = time.setTimer(() => callback(...args), ms, repeats);
    const timer: object = { ref: () => timer, unref: () => timer, [Symbol.toPrimitive]: () => id };
    return timer;
  };
  const clearTimer = (timer: unknown): void => time.clearTimer(Number(timer));
  const { random } = Math;
  const now = (): number => time.readDate();
  const restorers = [
    replace(globalThis, {
      setTimeout: (f: Callback, ms: unknown, ...args: unknown[]) => setTimer(f, toDelay(ms), args),
      setInterval: (f: Callback, ms: unknown, ...args: unknown[]) =>
        setTimer(f, toDelay(ms), args, true),
      setImmediate: (f: Callback, ...args: unknown[]) => setTimer(f, 0, args),
      clearTimeout: clearTimer,
      clearInterval: clearTimer,
      clearImmediate: clearTimer,
      Date: new Proxy(Date, {
        construct: (type, args: unknown[], target) =>
          Reflect.construct(type, args.length > 0 ? args : [now()], target) as object,
        get: (type, key): unknown => (key === "now" ? now : Reflect.get(type, key)),
      }),
    }),
    replace(performance, { now: () => time.readElapsed() }),
    replace(Math, { random: () => time.drawRandom() ?? random() }),
    replace(AbortSignal, { timeout: abortAfter }),
  ];
  return () => {
    for (const restore of restorers) restore();
  };
}

/** Node's own `AbortSignal.timeout` does not call the global `setTimeout`. */
function abortAfter(ms: number): AbortSignal {
  const controller = new AbortController();
  const reason = new DOMException("The operation was aborted due to timeout", "TimeoutError");
  setTimeout(() => controller.abort(reason), ms);
  return controller.signal;
}

function replace(object: object, members: Readonly<Record<string, unknown>>): () => void {
  const originals = Object.keys(members).map((key) => [key, Reflect.get(object, key)] as const);
  Object.assign(object, members);
  return () => void Object.assign(object, Object.fromEntries(originals));
}
