/** The globals that a Vitest lab has and other labs lack: timers, the time and random numbers. */
import { stream } from "@/lib/sim/random/streams";
import { installDate } from "../date";
import { redefine } from "../redefine";
import { installAbort } from "./abort";
import { unsupported } from "./context";
import { findSimulatedTime, readTime, resetTime, timerFunctions } from "./time";

type Members = Record<string, unknown>;

/** For each built-in on which tests may spy: its functions as they are now, and at the start. */
const replaceable = new Map<object, { readonly current: Members; readonly original: Members }>();

let random = stream(0);

/** @returns the functions that only getters lead to, which must be frozen with the realm */
export function prepareRealm(realm: typeof globalThis): object[] {
  installDate(realm, () => readTime("Date"));
  installAbort(realm);
  redefine(realm, { performance: {} });
  defineReplaceable(realm, timerFunctions);
  defineReplaceable(realm.Date, { now: () => readTime("Date") });
  defineReplaceable(realm.performance, { now: () => readTime("performance") });
  defineReplaceable(realm.Math, {
    random: () => findSimulatedTime()?.drawRandom() ?? random.next(),
  });
  // Tests often assign to console.log. Student code gains nothing by doing the same.
  defineReplaceable(realm.console, { ...realm.console }, true);
  // Error classes often call this. An error has its stack already.
  redefine(realm.Error, { captureStackTrace: () => {} });
  // A timer's id is a number here, and no timer keeps a process alive.
  redefine(realm.Number.prototype, {
    ref: realm.Number.prototype.valueOf,
    unref: realm.Number.prototype.valueOf,
    hasRef: unsupported("timer.hasRef"),
    refresh: unsupported("timer.refresh"),
  });
  return [...replaceable.values()].map(({ original }) => original);
}

function defineReplaceable(object: object, original: Members, isWritable = false): void {
  const current = { ...original };
  replaceable.set(object, { current, original });
  for (const key of Object.keys(original)) {
    Object.defineProperty(object, key, {
      get: () => current[key],
      set: isWritable ? (value: unknown) => void (current[key] = value) : undefined,
    });
  }
}

/** Returns the object on which a frozen built-in's function can be replaced, if there is one. */
export function findReplaceable(object: object, key: string): Members | undefined {
  const members = replaceable.get(object)?.current;
  return members && Object.hasOwn(members, key) ? members : undefined;
}

/** Returns the object that takes a test's assignment to a built-in, such as `Date.now = …`. */
export function openBuiltIn(key: string, object: object): object {
  if (!Object.isFrozen(object) && object !== globalThis) return object;
  return findReplaceable(object, key) ?? unsupported(`${key} = …`)();
}

/** Undoes whatever the previous test file did to the globals. */
export function resetRealm(seed: number, drain: () => Promise<void>): void {
  for (const { current, original } of replaceable.values()) Object.assign(current, original);
  random = stream(seed);
  resetTime(drain);
}
