/** The globals that a Vitest lab has and other labs lack: timers, the time and random numbers. */
import { stream } from "@/lib/sim/random/streams";
import { installDate } from "../date";
import { redefine } from "../redefine";
import { readTime, resetTime, timerFunctions } from "./time";

type Members = Record<string, unknown>;

/** For each built-in on which tests may spy: its functions as they are now, and at the start. */
const replaceable = new Map<object, { readonly current: Members; readonly original: Members }>();

let random = stream(0);

/** @returns the functions that only getters lead to, which must be frozen with the realm */
export function prepareRealm(realm: typeof globalThis): object[] {
  installDate(realm, () => readTime("Date"));
  redefine(realm, { performance: {} });
  defineReplaceable(realm, timerFunctions);
  defineReplaceable(realm.Date, { now: () => readTime("Date") });
  defineReplaceable(realm.performance, { now: () => readTime("performance") });
  defineReplaceable(realm.Math, { random: () => random.next() });
  // Tests often assign to console.log. Student code gains nothing by doing the same.
  defineReplaceable(realm.console, { ...realm.console }, true);
  return [...replaceable.values()].map(({ original }) => original);
}

function defineReplaceable(object: object, original: Members, isWritable = false): void {
  const current = { ...original };
  replaceable.set(object, { current, original });
  for (const key of Object.keys(original))
    Object.defineProperty(object, key, {
      get: () => current[key],
      set: isWritable ? (value: unknown) => void (current[key] = value) : undefined,
    });
}

/** Returns the object on which a frozen built-in's function can be replaced, if there is one. */
export function findReplaceable(object: object, key: string): Members | undefined {
  const members = replaceable.get(object)?.current;
  return members && Object.hasOwn(members, key) ? members : undefined;
}

/** Undoes whatever the previous test file did to the globals. */
export function resetRealm(seed: number, drain: () => Promise<void>): void {
  for (const { current, original } of replaceable.values()) Object.assign(current, original);
  random = stream(seed);
  resetTime(drain);
}
