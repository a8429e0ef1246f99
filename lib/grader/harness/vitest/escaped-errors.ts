/** Decides which errors of a test's own functions fail the test, even if student code catches them. */
import { exceptionOf } from "../exceptions";
import { AssertionFailed } from "../failures";
import { stackOf, startsInStudentCode, type Sources } from "../stack";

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
  return isOfClass(error, TypeError) && !startsInStudentCode(error, sources);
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
    message: {
      en: "A callback of the test ended with an error. That fails the test even if your code catches it. Does your code pass the right arguments?",
      zh: "测试里的回调函数抛出了异常。即使你的代码捕获了它，测试也不会通过。传给回调的参数对吗？",
    },
    ...exceptionOf(error, sources),
  });
  failed.stack = stackOf(error);
  return failed;
}
