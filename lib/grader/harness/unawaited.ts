import {
  type AwaitMistake,
  maxMissingAwaits,
  type MissingAwait,
} from "../../contract/missing-await";
import type { Failure } from "../../contract/report";

/** `catch` marks a promise that is returned from `try`, where that matters only if it is rejected. */
export type ResultMark = AwaitMistake | "catch";

/** Compiled code passes a call's result through this function. See compile/promises.ts. */
export type ResultObserver = <T>(value: T, line: number, mark?: ResultMark) => T;

/** The observer for code that runs outside a lab's tests. */
export const ignoreResult: ResultObserver = Object.freeze(<T>(value: T): T => value);

interface Place extends MissingAwait {
  /** The number of this line's promises that nothing has waited for yet. */
  open: number;
}

/** Finds the lines whose promises nothing waited for during one test. It never fails a test. */
export class UnawaitedPromises {
  private readonly seen = new Map<string, Place>();

  /** Student code can call the result itself, with any arguments. */
  observer(file: string): ResultObserver {
    return (value, line, mark) => {
      if (value instanceof Promise) this.add(value, file, line, mark);
      return value;
    };
  }

  /** Call this before each test. A Vitest file keeps its modules, and so their observers. */
  clear(): void {
    this.seen.clear();
  }

  /** Adds the lines to a failure, in the order in which they first made a promise. */
  addTo(failure: Failure): Failure {
    const missingAwaits = [...this.seen.values()]
      .filter(({ open }) => open > 0)
      .slice(0, maxMissingAwaits)
      .map(({ at, mistake }) => ({ at, mistake }));
    return missingAwaits.length > 0 ? { ...failure, missingAwaits } : failure;
  }

  private add(promise: Promise<unknown>, file: string, line: number, mark: unknown): void {
    if (!Number.isSafeInteger(line) || line < 1) return;
    const isReturned = mark === "try" || mark === "catch";
    const mistake = isReturned ? "try" : mark === "callback" ? mark : "call";
    const key = `${file}:${line}:${mistake}`;
    const place = this.seen.get(key) ?? { at: { file, line, column: 1 }, mistake, open: 0 };
    this.seen.set(key, place);
    // The async function that returns this promise also handles it, so no rejection is hidden.
    if (mark === "catch") promise.then(undefined, () => place.open++);
    // The caller does wait for a returned promise, but by then the `try` has ended.
    else if (isReturned || whenAwaited(promise, () => place.open--)) place.open++;
  }
}

/**
 * Calls `awaited` when code first waits for the promise, and returns whether that can be observed.
 * The language requires `await`, `then` and `Promise.all` to read a promise's `constructor`. Unlike
 * a handler of our own, a getter there adds no microtask and hides no unhandled rejection.
 */
export function whenAwaited(promise: Promise<unknown>, awaited: () => void): boolean {
  if (Object.getPrototypeOf(promise) !== Promise.prototype || Object.hasOwn(promise, "constructor"))
    return false;
  let isFirst = true;
  return Reflect.defineProperty(promise, "constructor", {
    get() {
      if (isFirst) awaited();
      isFirst = false;
      // The prototype may have a getter too. See vitest/lives.ts.
      return Reflect.get(Promise.prototype, "constructor", promise);
    },
  });
}
