/** The build inserts calls of these into test files. See publish/vitest/guards.ts. */
import { Assertions } from "./assertions";
import { markOnPurpose } from "./escaped-errors";
import { openBuiltIn } from "./realm";
import { makeDisposable, openSpy } from "./spies";

export const guards = {
  openSpy,
  makeDisposable,
  openBuiltIn,
  /** The methods of `vi` do not return it, because a callback could pass it on to student code. */
  continueChain: (vi: object, _result: unknown): object => vi,
  adoptThenable,
  markOnPurpose,
  markHandled: (error: unknown): void => Assertions.current.markHandled(error),
  noteEscape(error: unknown, skipsAssertion: boolean): unknown {
    Assertions.current.noteEscape(error, skipsAssertion);
    return error;
  },
};

/** A `then` of student code could ignore the test's callback, and with it the assertions. */
function adoptThenable(value: unknown): unknown {
  if (Object(value) !== value) return value;
  return new Promise((resolve, reject) => {
    (value as PromiseLike<unknown>).then(resolve, reject);
  });
}
