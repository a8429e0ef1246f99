import { moduleTimerNames } from "../../contract/language/timers";

/** The functions that a module gets in place of the global timers. See compile/emit.ts. */
export type ModuleTimers = Readonly<Record<string, (...args: unknown[]) => unknown>>;

/** Each function looks its global up when it is called, because a test may spy on that. */
export function createTimers(
  run: (setTimer: () => unknown) => unknown = (setTimer) => setTimer(),
): ModuleTimers {
  const entries = moduleTimerNames.map((name) => {
    const setTimer = (...args: unknown[]): unknown =>
      run(() => Reflect.apply(globalThis[name], undefined, args));
    return [name, Object.freeze(setTimer)] as const;
  });
  return Object.freeze(Object.fromEntries(entries));
}
