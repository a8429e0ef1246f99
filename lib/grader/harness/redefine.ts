import { explainUnavailable } from "../../contract/language/unavailable";
import type { Text } from "../../contract/text";

/** Replaces built-ins and keeps them non-enumerable. */
export function redefine(target: object, members: Readonly<Record<string, unknown>>): void {
  for (const [key, value] of Object.entries(members)) {
    Object.defineProperty(target, key, {
      value,
      writable: true,
      enumerable: false,
      configurable: true,
    });
  }
}

/** The explanations are kept outside the errors, where student code cannot change them. */
const refusals = new WeakMap<object, Text>();

/** Throws the error of a built-in that cannot give the standard's result in a lab. */
export function refuse(why: Text, Kind: ErrorConstructor = Error): never {
  const error = new Kind(why.en);
  refusals.set(error, why);
  throw error;
}

/** The explanation in both languages, if {@link refuse} threw this. */
export function refusalOf(thrown: unknown): Text | undefined {
  return refusals.get(thrown as object);
}

/** Returns a function that refuses every call, with or without `new`. */
export function unavailable(name: string, Kind?: ErrorConstructor): () => never {
  const why = explainUnavailable(name);
  if (!why) throw new Error(`Add advice for ${name} to lib/contract/language/unavailable.ts.`);
  return function missing(): never {
    return refuse(why, Kind);
  };
}
