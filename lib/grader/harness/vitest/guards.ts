/** The build inserts calls of these into test files. See publish/vitest/guards.ts. */
import { openModule } from "../loader";
import { copyable } from "../scratch";
import { Assertions } from "./assertions";
import { markOnPurpose } from "./escaped-errors";
import { openBuiltIn } from "./realm";
import { makeDisposable, openSpy } from "./spies";
import { findSimulatedTime } from "./time";

export const guards = {
  openSpy,
  makeDisposable,
  openBuiltIn,
  openModule,
  copyable,
  /** The methods of `vi` do not return it, because a callback could pass it on to student code. */
  continueChain: (vi: object, _result: unknown): object => vi,
  adoptThenable,
  awaitAtEnd,
  markOnPurpose,
  watchHandler,
  watchSettled,
  markHandled: (error: unknown): void => Assertions.current.markHandled(error),
  noteEscape(error: unknown, skipsAssertion: boolean): unknown {
    Assertions.current.noteEscape(error, skipsAssertion);
    return error;
  },
};

/**
 * Takes a promise that leads to an assertion, and that the test has dropped. In a simulation, a fault
 * may keep it from ever settling.
 */
function awaitAtEnd(dropped: unknown): void {
  if (findSimulatedTime()) return;
  const promise = Promise.resolve(dropped);
  promise.catch(() => {});
  Assertions.current.pending.push(promise);
}

/** Wraps the rejection handler that a test passes to `catch` or `then`. */
function watchHandler(handler: unknown): unknown {
  if (typeof handler !== "function") return handler;
  return function (this: unknown, ...args: unknown[]): unknown {
    Assertions.current.markReason(args[0]);
    return Reflect.apply(handler, this, args);
  };
}

/** Returns the same promise, so that the order of the test's microtasks stays. */
function watchSettled(settled: Promise<PromiseSettledResult<unknown>[]>): unknown {
  const markReasons = (results: PromiseSettledResult<unknown>[]): void => {
    for (const result of results)
      if (result.status === "rejected") Assertions.current.markReason(result.reason);
  };
  settled.then(markReasons, () => {});
  return settled;
}

/** A `then` of student code could ignore the test's callback, and with it the assertions. */
function adoptThenable(value: unknown): unknown {
  if (Object(value) !== value) return value;
  return new Promise((resolve, reject) => {
    (value as PromiseLike<unknown>).then(resolve, reject);
  });
}
