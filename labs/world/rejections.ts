/** Tells a rejection that the student's code intends from a mistake in that code. */
import { stubMessage } from "@/lib/contract/placeholder";

/** The error, followed by all that it wraps as its `cause` or in an `AggregateError`. */
export function errorsIn(error: unknown): unknown[] {
  const found = new Set([error]);
  for (const one of found) {
    if (one instanceof Error && one.cause !== undefined) found.add(one.cause);
    if (one instanceof AggregateError) for (const inner of one.errors) found.add(inner);
  }
  return [...found];
}

const mistakes = /^(Type|Reference|Range|Syntax|Simulation)Error$|^AssertionFailed$/;

/**
 * Whether code threw this error on purpose. Use it where the instructions only say "reject": the
 * student may pass a failure on, wrap it, or throw a new error.
 */
export const isDeliberate = (error: unknown): error is Error =>
  error instanceof Error &&
  !errorsIn(error).some(
    (one) =>
      one instanceof Error &&
      (mistakes.test(one.name) ||
        Object.values(stubMessage).some((start) => one.message.startsWith(start))),
  );

/** Finds a failure that the code has passed on, by itself or wrapped in another error. */
export const passedOn = <T>(error: unknown, type: new (...args: never[]) => T): T | undefined =>
  isDeliberate(error) ? errorsIn(error).find((one): one is T => one instanceof type) : undefined;
