/** Decides which errors of a test's own functions fail the test, even if student code catches them. */
import { exceptionOf } from "../exceptions";
import { AssertionFailed } from "../failures";
import { stackOf, startsInStudentCode, studentFrames, type Sources } from "../stack";
import { accidentMessage } from "./names";

const thrownObjects = new WeakSet<object>();
const thrownPrimitives = new Set<unknown>();

export function markOnPurpose(value: unknown): unknown {
  if (Object(value) === value) thrownObjects.add(value as object);
  else thrownPrimitives.add(value);
  return value;
}

export function forgetThrown(): void {
  thrownPrimitives.clear();
}

/** @param skipsAssertion whether the function that the error left had an assertion still to make */
export function isAccident(error: unknown, skipsAssertion: boolean, sources: Sources): boolean {
  if (thrownObjects.has(error as object) || thrownPrimitives.has(error)) return false;
  if (skipsAssertion) return true;
  // Other errors often pass through a callback by design, such as those of student code.
  return isOfClass(error, Error) && !comesFromStudentCode(error, sources);
}

/**
 * Whether student code created the error, or called the built-in or library that did. In the latter
 * case, the error's nearest student frame is not the one that called the test's function.
 */
function comesFromStudentCode(error: unknown, sources: Sources): boolean {
  if (startsInStudentCode(error, sources)) return true;
  const [nearest] = studentFrames(error, sources);
  const [caller] = studentFrames(new Error(), sources);
  return nearest !== undefined && JSON.stringify(nearest) !== JSON.stringify(caller);
}

/** `instanceof` may throw for a proxy. */
export function isOfClass(value: unknown, type: new (...args: never[]) => Error): boolean {
  try {
    return value instanceof type;
  } catch {
    return false;
  }
}

export function describeAccident(error: unknown, sources: Sources): AssertionFailed {
  const failed = new AssertionFailed({
    code: "assertion",
    message: accidentMessage,
    ...exceptionOf(error, sources),
  });
  failed.stack = stackOf(error);
  return failed;
}
