import { requireThis } from "./given";

type Method = (...args: unknown[]) => unknown;

/**
 * `requireThis` for an instance of a class. An instance needs it only behind a proxy that binds its
 * methods, such as `wrapped`. The result has the instance's methods, and none of its fields.
 */
export function guardInstance<T extends object>(
  t: Parameters<typeof requireThis>[0],
  object: T,
): T {
  const methods: Record<string, Method> = {};
  let owner: object = object;
  for (; owner !== Object.prototype; owner = Object.getPrototypeOf(owner) as object) {
    for (const [name, { value }] of Object.entries(Object.getOwnPropertyDescriptors(owner))) {
      if (typeof value !== "function" || name === "constructor") continue;
      methods[name] = (...args) => (object as Record<string, Method>)[name]!(...args);
    }
  }
  return requireThis(t, methods) as T;
}
