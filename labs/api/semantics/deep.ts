import { setOwn } from "./json";

// Nearly every API request goes through these two, so they avoid callbacks and temporary arrays.

type Fields = Record<string, unknown>;

/** Whether two JSON values are the same; the order of keys does not matter, and a property that is undefined counts as absent. */
export function deepEqual(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (typeof a !== "object" || typeof b !== "object" || a === null || b === null)
    return Object.is(a, b);
  if (!Array.isArray(a)) return !Array.isArray(b) && sameFields(a as Fields, b as Fields);
  if (!Array.isArray(b) || a.length !== b.length) return false;
  for (let i = 0; i < a.length; i++) if (!deepEqual(a[i], b[i])) return false;
  return true;
}

function sameFields(a: Fields, b: Fields): boolean {
  const keys = Object.keys(a);
  let defined = 0;
  for (let i = 0; i < keys.length; i++) {
    const key = keys[i] as string;
    const value = a[key];
    if (value === undefined) continue;
    if (!Object.hasOwn(b, key) || (value !== b[key] && !deepEqual(value, b[key]))) return false;
    defined++;
  }
  const others = Object.values(b);
  for (let i = 0; i < others.length; i++) if (others[i] !== undefined) defined--;
  return defined === 0;
}

/** Returns a deep copy of a JSON value. Copy an object from a cache before you modify it. */
export function deepCopy<T>(value: T): T {
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map(deepCopy) as T;
  const copy: Fields = {};
  const keys = Object.keys(value);
  for (let i = 0; i < keys.length; i++) {
    const key = keys[i] as string;
    let item = (value as Fields)[key];
    if (item === undefined) continue;
    if (typeof item === "object") item = deepCopy(item);
    // An inherited name, such as `__proto__`, cannot simply be assigned.
    if (key in copy) setOwn(copy, key, item);
    else copy[key] = item;
  }
  return copy as T;
}
