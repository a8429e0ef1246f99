import { SimulationError } from "./errors";

/**
 * Is asked after each event. The rule holds if this returns `true` or nothing. It is violated if this
 * returns `false`, or a string that says what is wrong.
 * @param touched the process that the event happened to. It is undefined if others may have been
 *   touched as well: by faults, by what the test does, or where there are promises
 */
export type InvariantCheck = (
  touched: string | undefined,
) => boolean | string | null | undefined | void;

/**
 * Reads the result of an invariant's check.
 * @returns what is wrong, or undefined if the rule holds
 * @throws SimulationError for a result that could mean either
 */
export function describeViolation(name: string, result: unknown): string | undefined {
  if (result === undefined || result === null || result === true) return undefined;
  if (result === false) return "its check returned false";
  if (typeof result === "string") return result;

  const mistake =
    result instanceof Promise
      ? "a promise, but the run cannot wait for it. Remove `async` from it"
      : `a value of type ${typeof result}. Return true or nothing if it holds, and otherwise false or a string that says what is wrong`;
  throw new SimulationError("bad-argument", `The invariant "${name}" returned ${mistake}.`);
}
